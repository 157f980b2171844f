package io.understudy.testing;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import javax.tools.DiagnosticCollector;
import javax.tools.FileObject;
import javax.tools.ForwardingJavaFileManager;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileManager;
import javax.tools.JavaFileObject;
import javax.tools.SimpleJavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/** Compiles changed sources in memory against the built classes, for a simulation's mutants. */
public final class MutatedCode {
  private MutatedCode() {}

  /** Fails unless the text occurs exactly once. */
  public static String replaceOnce(String source, String from, String to) {
    if (!source.contains(from) || source.indexOf(from) != source.lastIndexOf(from)) {
      throw new AssertionError("a mutant's text must occur exactly once; write it again: " + from);
    }
    return source.replace(from, to);
  }

  /**
   * Returns a loader that has these sources in place of the built classes.
   *
   * @param sources by the names of their files
   * @param libraries one class of each jar or folder that they need
   * @param reloaded how the names of all classes begin that must see the change
   */
  public static ClassLoader load(
      Map<String, String> sources, List<Class<?>> libraries, List<String> reloaded)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    DiagnosticCollector<JavaFileObject> diagnostics = new DiagnosticCollector<>();
    List<Source> texts = new ArrayList<>();
    sources.forEach((file, text) -> texts.add(new Source(file, text)));
    List<String> options = List.of("-proc:none", "-nowarn", "-cp", classPath(libraries));
    try (StandardJavaFileManager files = compiler.getStandardFileManager(diagnostics, null, null);
        Memory memory = new Memory(files)) {
      if (!compiler.getTask(null, memory, diagnostics, options, null, texts).call()) {
        throw new AssertionError("the mutant does not compile: " + diagnostics.getDiagnostics());
      }
      return new Loader(memory.classes(), reloaded);
    }
  }

  private static String classPath(List<Class<?>> libraries) {
    return libraries.stream()
        .map(sample -> sample.getProtectionDomain().getCodeSource().getLocation().toString())
        .map(location -> Path.of(URI.create(location)).toString())
        .distinct()
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Loads the mutated classes, and everything that must see them, itself. */
  private static final class Loader extends ClassLoader {
    private final Map<String, byte[]> mutated;
    private final List<String> reloaded;

    Loader(Map<String, byte[]> mutated, List<String> reloaded) {
      super(MutatedCode.class.getClassLoader());
      this.reloaded = reloaded;
      this.mutated = mutated;
    }

    @Override
    protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
      if (reloaded.stream().noneMatch(name::startsWith)) {
        return super.loadClass(name, resolve);
      }
      synchronized (getClassLoadingLock(name)) {
        Class<?> loaded = findLoadedClass(name);
        return loaded == null ? define(name) : loaded;
      }
    }

    private Class<?> define(String name) throws ClassNotFoundException {
      byte[] code = mutated.get(name);
      if (code == null) {
        try (InputStream in = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
          if (in == null) {
            throw new ClassNotFoundException(name);
          }
          code = in.readAllBytes();
        } catch (IOException e) {
          throw new ClassNotFoundException(name, e);
        }
      }
      return defineClass(name, code, 0, code.length);
    }
  }

  private static final class Source extends SimpleJavaFileObject {
    private final String text;

    Source(String file, String text) {
      super(URI.create("memory:///" + file), Kind.SOURCE);
      this.text = text;
    }

    @Override
    public CharSequence getCharContent(boolean ignoreEncodingErrors) {
      return text;
    }
  }

  private static final class Compiled extends SimpleJavaFileObject {
    private final String name;
    private final ByteArrayOutputStream code = new ByteArrayOutputStream();

    Compiled(String name) {
      super(URI.create("memory:///" + name.replace('.', '/') + ".class"), Kind.CLASS);
      this.name = name;
    }

    @Override
    public OutputStream openOutputStream() {
      return code;
    }
  }

  private static final class Memory extends ForwardingJavaFileManager<StandardJavaFileManager> {
    private final List<Compiled> compiled = new ArrayList<>();

    Memory(StandardJavaFileManager files) {
      super(files);
    }

    @Override
    public JavaFileObject getJavaFileForOutput(
        JavaFileManager.Location location,
        String name,
        JavaFileObject.Kind kind,
        @Nullable FileObject sibling) {
      Compiled file = new Compiled(name);
      compiled.add(file);
      return file;
    }

    Map<String, byte[]> classes() {
      Map<String, byte[]> classes = new HashMap<>();
      compiled.forEach(file -> classes.put(file.name, file.code.toByteArray()));
      return classes;
    }
  }
}
