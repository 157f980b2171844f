package io.understudy.bundle.render;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.understudy.bundle.PemFile;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.util.Base64;
import org.bouncycastle.crypto.digests.SHA256Digest;
import org.bouncycastle.crypto.signers.DSADigestSigner;
import org.bouncycastle.crypto.signers.ECDSASigner;
import org.bouncycastle.crypto.signers.HMacDSAKCalculator;
import org.bouncycastle.crypto.util.PrivateKeyFactory;

/** An operator's pass for the status page: a certificate, and a signature by its key. A secret. */
public final class PagePass {
  private static final String PREFIX = "pass1.";
  private static final String SIGNED = "understudy status page pass 1";

  private PagePass() {}

  /**
   * The same files give the same pass (RFC 6979), so that rendering again changes nothing.
   *
   * @throws GeneralSecurityException unless the key is the EC key of the certificate
   */
  public static String of(PemFile certificateFile, PemFile keyFile)
      throws GeneralSecurityException, IOException {
    PrivateKey key =
        keyFile
            .key()
            .filter(ECPrivateKey.class::isInstance)
            .orElseThrow(() -> new InvalidKeyException("no EC key"));
    X509Certificate certificate =
        certificateFile.certificates().stream()
            .findFirst()
            .orElseThrow(() -> new InvalidKeyException("no certificate"));
    byte[] text = SIGNED.getBytes(UTF_8);
    DSADigestSigner signer =
        new DSADigestSigner(
            new ECDSASigner(new HMacDSAKCalculator(new SHA256Digest())), new SHA256Digest());
    signer.init(/* forSigning= */ true, PrivateKeyFactory.createKey(key.getEncoded()));
    signer.update(text, 0, text.length);
    byte[] signature = signer.generateSignature();

    Signature asNodesDo = Signature.getInstance("SHA256withECDSA");
    asNodesDo.initVerify(certificate.getPublicKey());
    asNodesDo.update(text);
    if (!asNodesDo.verify(signature)) {
      throw new InvalidKeyException("the key of another certificate");
    }
    Base64.Encoder base64 = Base64.getUrlEncoder().withoutPadding();
    return PREFIX
        + base64.encodeToString(certificate.getEncoded())
        + "."
        + base64.encodeToString(signature);
  }

  /** Opens the page with the pass, which is in the fragment: browsers send that to no server. */
  public static TunnelCode code(String page, String pass) {
    return TunnelCode.of(page + "#" + pass);
  }
}
