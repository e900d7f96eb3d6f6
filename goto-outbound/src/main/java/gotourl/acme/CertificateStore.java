package gotourl.acme;

import gotourl.concurrent.Intervals;
import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Installs the certificate of each served domain and saves it in its own file. An unusable file is
 * logged and replaced by the next certificate. Not thread-safe.
 */
final class CertificateStore {

  private static final Logger LOG = System.getLogger(CertificateManager.class.getName());

  static final String SUFFIX = ".pem";

  /** The interval between attempts to save, for example while the disk is full. */
  private static final Duration SAVE_AGAIN_AFTER = Duration.ofMinutes(1);

  private final FileStore files;
  private final CertificateInstaller installer;
  private final Consumer<String> onSaved;
  private final Map<String, StoredCertificate> byName = new HashMap<>();
  private final Map<String, StoredCertificate> unsaved = new HashMap<>();
  private Instant failed = Instant.EPOCH;

  /** Creates a store. {@code onSaved} is called with the domain once its certificate is saved. */
  CertificateStore(FileStore files, CertificateInstaller installer, Consumer<String> onSaved) {
    this.onSaved = onSaved;
    this.files = files;
    this.installer = installer;
  }

  @Nullable StoredCertificate of(String name) {
    return byName.get(name);
  }

  void restore(String name) {
    String file = name + SUFFIX;
    try {
      Optional<String> text = files.read(file);
      StoredCertificate known = byName.get(name);
      if (text.isEmpty()
          || unsaved.containsKey(name)
          || (known != null && known.text().equals(text.get()))) {
        return;
      }
      StoredCertificate found =
          StoredCertificate.parse(name, text.get())
              .orElseThrow(
                  () -> new IOException("it is damaged or was issued for a different host"));
      installer.install(name, found.text());
      byName.put(name, found);
    } catch (IOException e) {
      LOG.log(
          Level.WARNING,
          "the certificate in "
              + file
              + " is unusable: "
              + e.getMessage()
              + "; a new one will be ordered");
    }
  }

  /** Uninstalls a domain's certificate. Its file is kept in case the domain is added again. */
  void withdraw(String name) {
    if (byName.remove(name) != null) {
      installer.remove(name);
    }
    unsaved.remove(name);
  }

  /**
   * Installs a new certificate and saves it. The certificate stays in use even if saving fails.
   *
   * @throws IOException if the certificate is unusable
   */
  void put(String name, StoredCertificate certificate, Instant now) throws IOException {
    installer.install(name, certificate.text());
    byName.put(name, certificate);
    unsaved.put(name, certificate);
    save(now);
  }

  /** Tries again to save the certificates that could not be saved earlier. */
  void saveAgain(Instant now) {
    if (!unsaved.isEmpty() && Intervals.hasPassed(SAVE_AGAIN_AFTER, failed, now)) {
      save(now);
    }
  }

  private void save(Instant now) {
    Map.copyOf(unsaved)
        .forEach((name, certificate) -> {
          try {
            files.write(name + SUFFIX, certificate.text());
            unsaved.remove(name);
            onSaved.accept(name);
          } catch (IOException e) {
            failed = now;
            LOG.log(
                Level.WARNING,
                "the certificate for {0} is in use but cannot be saved: {1}",
                name,
                e.getMessage());
          }
        });
  }

  /** Deletes the expired certificates of domains that are no longer served. */
  void deleteUnused(List<String> served, Instant now) {
    try {
      for (String file : files.names()) {
        String name = file.endsWith(SUFFIX) ? file.substring(0, file.length() - 4) : "";
        if (!name.isEmpty() && !served.contains(name)) {
          Optional<StoredCertificate> old =
              files.read(file).flatMap(text -> StoredCertificate.parse(name, text));
          if (old.isPresent() && old.get().end().isBefore(now)) {
            files.delete(file);
          }
        }
      }
    } catch (IOException e) {
      LOG.log(Level.WARNING, "cannot delete expired certificates: " + e.getMessage());
    }
  }
}
