package io.understudy.controller.apply;

import com.google.common.base.Throwables;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/** Work on a thread of its own. Closing it waits for its end, so that none outlives its shell. */
final class Background<T> implements AutoCloseable {
  private final CompletableFuture<T> work;

  Background(Supplier<T> task) {
    work = CompletableFuture.supplyAsync(task, Thread.ofPlatform().daemon()::start);
  }

  /** Works on all at once. When all have ended, it throws the failure of the first that has one. */
  static <S, T> List<T> forEach(Collection<S> subjects, Function<S, T> task) {
    List<Background<T>> all =
        subjects.stream().map(subject -> new Background<T>(() -> task.apply(subject))).toList();
    all.forEach(Background::close);
    return all.stream().map(Background::result).toList();
  }

  /** Waits for it, and throws what the task has thrown. */
  T result() {
    try {
      return work.join();
    } catch (CompletionException e) {
      Throwables.throwIfUnchecked(e.getCause() == null ? e : e.getCause());
      throw e;
    }
  }

  @Override
  public void close() {
    var _ = work.handle((_, _) -> true).join();
  }
}
