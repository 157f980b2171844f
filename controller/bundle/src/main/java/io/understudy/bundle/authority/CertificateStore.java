package io.understudy.bundle.authority;

import com.google.common.collect.ImmutableSet;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * The certificates and their keys: {@code SCOPE/GENERATION/authority.pem} and, beside it, {@code
 * KIND/NAME.pem}, each with the key and the certificate.
 */
final class CertificateStore {
  private final KeyStorage folder;

  CertificateStore(KeyStorage folder) {
    this.folder = folder;
  }

  void create(String cluster, int generation, Instant now) {
    for (Scope scope : Scope.values()) {
      CertificateAuthority made = CertificateAuthority.create(cluster, scope, generation, now);
      folder.write(authorityFile(scope, generation), made.own().pem());
    }
  }

  /** Gives the authorities of that generation a later end, if that is due. */
  void renew(int generation, Instant now) {
    for (Scope scope : Scope.values()) {
      authority(scope, generation)
          .renewed(now)
          .ifPresent(made -> folder.write(authorityFile(scope, generation), made.own().pem()));
    }
  }

  void delete(int generation) {
    for (Scope scope : Scope.values()) {
      folder.delete(folderOf(scope, generation));
    }
  }

  CertificateAuthority authority(Scope scope, int generation) {
    String file = authorityFile(scope, generation);
    KeyedCertificate own =
        folder
            .read(file)
            .map(text -> parsed(file, text, "restore it from a backup"))
            .orElseThrow(() ->
                new AuthorityException(
                    folder.path(file)
                        + " is missing: restore it from a backup. Without it no certificate can be"
                        + " issued that the hosts trust."));
    return new CertificateAuthority(own);
  }

  /** The stored certificate if it can be read; not checked. */
  Optional<KeyedCertificate> peek(CertificateKind kind, String name, int generation) {
    try {
      return folder.read(file(kind, name, generation)).map(KeyedCertificate::parse);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /** The stored certificate, checked; a new one if none was issued, or if it would last longer. */
  WithState<Identity> leaf(State state, Leaf leaf, Instant now) {
    int generation = state.authorities().issuing();
    if (state.hasRevoked(generation, leaf.kind(), leaf.name())) {
      // The owner left and returned: the stored certificate is revoked.
      return issue(state, leaf, now);
    }
    String file = file(leaf.kind(), leaf.name(), generation);
    Optional<String> text = folder.read(file);
    if (text.isEmpty() && state.hasIssued(generation, leaf.kind(), leaf.name())) {
      throw new AuthorityException(
          "%s is missing, although the %s was issued: restore it from a backup, or run `%s`."
              .formatted(folder.path(file), leaf.described(), remedy(leaf)));
    }
    if (text.isEmpty()) {
      return issue(state, leaf, now);
    }
    String remedy = "restore it from a backup, or run `" + remedy(leaf) + "`";
    KeyedCertificate kept = parsed(file, text.get(), remedy);
    CertificateAuthority issuer = authority(leaf.kind().scope(), generation);
    if (!issuer.issued(kept.certificate())) {
      throw damaged(file, "this authority did not issue its certificate", remedy);
    }
    if (leaf.kind() == CertificateKind.RELAY
        && !alternativeNames(kept.certificate()).equals(leaf.names())) {
      // It names all nodes, and they may change. Nobody has to be told of the new one.
      return issue(state, leaf, now);
    }
    requireFitting(file, leaf, kept.certificate());
    State known = remembered(state, leaf, kept);
    // The end of an operator's rotation would revoke the one that the operator has just been given.
    boolean rotating =
        leaf.kind() == CertificateKind.OPERATOR
            && state.operator(leaf.name()) != OperatorStage.STEADY;
    return kept.until().isBefore(issuer.endOf(leaf.kind(), now)) && !rotating
        ? issue(known, leaf, now)
        : new WithState<>(known, kept.identity());
  }

  /** Issues a certificate, in place of a stored one. */
  WithState<Identity> issue(State state, Leaf leaf, Instant now) {
    int generation = state.authorities().issuing();
    KeyedCertificate made = authority(leaf.kind().scope(), generation).issue(leaf, now);
    folder.write(file(leaf.kind(), leaf.name(), generation), made.pem());
    return new WithState<>(remembered(state, leaf, made), made.identity());
  }

  private static State remembered(State state, Leaf leaf, KeyedCertificate kept) {
    return state.knows(kept.serial())
        ? state
        : state.with(
            new State.Issued(
                state.authorities().issuing(),
                leaf.kind(),
                leaf.name(),
                kept.serial(),
                kept.until()));
  }

  private void requireFitting(String file, Leaf leaf, X509Certificate certificate) {
    if (!certificate.getSubjectX500Principal().equals(CertificateAuthority.subject(leaf))) {
      throw new AuthorityException(
          "The %s names '%s' and no longer matches the cluster file (expected: '%s'): run `%s`. The file is %s."
              .formatted(
                  leaf.described(),
                  certificate.getSubjectX500Principal().getName(),
                  CertificateAuthority.subject(leaf).getName(),
                  remedy(leaf),
                  folder.path(file)));
    }
    ImmutableSet<String> names = alternativeNames(certificate);
    ImmutableSet<String> expected = leaf.names();
    if (!names.equals(expected)) {
      throw new AuthorityException(
          "The %s is valid for %s, but the cluster file says %s: run `%s`, which reissues all certificates, or restore the previous address. The file is %s."
              .formatted(
                  leaf.described(),
                  String.join(", ", names),
                  String.join(", ", expected),
                  remedy(leaf),
                  folder.path(file)));
    }
  }

  private static ImmutableSet<String> alternativeNames(X509Certificate certificate) {
    try {
      Collection<List<?>> names = certificate.getSubjectAlternativeNames();
      return names == null
          ? ImmutableSet.of()
          : names.stream()
              .map(name -> String.valueOf(name.get(1)))
              .collect(ImmutableSet.toImmutableSet());
    } catch (CertificateParsingException _) {
      return ImmutableSet.of();
    }
  }

  private KeyedCertificate parsed(String file, String text, String remedy) {
    try {
      return KeyedCertificate.parse(text);
    } catch (IllegalArgumentException e) {
      throw damaged(file, String.valueOf(e.getMessage()), remedy);
    }
  }

  private AuthorityException damaged(String file, String why, String remedy) {
    return new AuthorityException(
        "%s cannot be used, %s: %s.".formatted(folder.path(file), why, remedy));
  }

  private static String remedy(Leaf leaf) {
    return leaf.kind() == CertificateKind.OPERATOR
        ? "understudy cluster rotate operator " + leaf.name()
        : "understudy cluster rotate certificates";
  }

  private static String file(CertificateKind kind, String name, int generation) {
    return folderOf(kind.scope(), generation) + "/" + kind.folder() + "/" + name + ".pem";
  }

  private static String authorityFile(Scope scope, int generation) {
    return folderOf(scope, generation) + "/authority.pem";
  }

  private static String folderOf(Scope scope, int generation) {
    return scope.word() + "/" + generation;
  }
}
