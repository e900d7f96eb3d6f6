package gotourl.api.server;

import static gotourl.json.JsonType.FLAG;
import static gotourl.json.JsonType.TEXT;
import static gotourl.json.JsonType.TIME;
import static gotourl.json.JsonType.URL;

import gotourl.api.message.ApiResponse;
import gotourl.api.server.ServerReport.Backup;
import gotourl.api.server.ServerReport.Finding;
import gotourl.api.server.ServerReport.Flag;
import gotourl.api.server.ServerReport.HostCertificate;
import gotourl.api.server.ServerReport.State;
import gotourl.json.JsonObject;
import gotourl.json.JsonType;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** Serves {@code server}: reports the health and settings of the server to administrators. */
record ServerResource(Supplier<ServerReport> server) {

  ApiResponse show() {
    return ApiResponse.json(200, Json.SERVER, server.get());
  }

  static final class Json {
    static final JsonType<State> STATE =
        JsonType.oneOf(List.of(State.values()), state -> state.name().toLowerCase(Locale.ROOT))
            .named("State");

    private static final JsonObject<Finding> FINDING =
        new JsonObject<Finding>()
            .field("what", TEXT, Finding::what)
            .doc(
                "The name of the check: saving, sync, disk, damage, clicks, backup, standby, replica, replica-disk, geoip or certificates. Later versions may add more.")
            .field("state", STATE, Finding::state)
            .field("words", TEXT, Finding::message)
            .doc("A human-readable explanation.");

    private static final JsonObject<HostCertificate> CERTIFICATE =
        new JsonObject<HostCertificate>()
            .field("host", TEXT, HostCertificate::host)
            .field("expiresAt", TIME.orNull(), HostCertificate::expiresAt)
            .doc("Null if no certificate has been issued yet.")
            .field("state", STATE, HostCertificate::state);

    private static final JsonObject<Flag> SETTING =
        new JsonObject<Flag>()
            .field("name", TEXT, Flag::name)
            .field("flag", TEXT, flag -> "-" + flag.name())
            .field("value", TEXT, Flag::value)
            .doc("The value. Secret values are masked as •••.")
            .field("isDefault", FLAG, Flag::isDefault)
            .optional(
                "origins", TEXT.list(), flag -> flag.origins().isEmpty() ? null : flag.origins())
            .doc(
                "Where it is set, such as -host, GOTO_HOST or goto.properties:3. The first one takes effect. Omitted if it is not set.")
            .field("words", TEXT, Flag::message)
            .doc("A human-readable explanation.");

    private static final JsonObject<Backup> BACKUP =
        new JsonObject<Backup>()
            .field("time", TIME, Backup::time)
            .doc("The backup contains every change up to this time.")
            .field("location", TEXT, Backup::location)
            .doc("Its directory or replica.")
            .optional("bytes", JsonType.COUNT, Backup::bytes)
            .doc("Its full size. Omitted if that is unknown.");

    static final JsonObject<ServerReport> SERVER =
        new JsonObject<ServerReport>()
            .field("name", TEXT, ServerReport::name)
            .doc("The name that the server shows on its pages.")
            .field("version", TEXT, ServerReport::version)
            .field("baseUrl", URL, ServerReport::baseUrl)
            .doc("The base of short URLs, without a trailing slash.")
            .field("startedAt", TIME, ServerReport::startedAt)
            .field("health", FINDING.list(), ServerReport::health)
            .field("certificates", CERTIFICATE.list(), ServerReport::certificates)
            .doc("Up to 100 TLS certificates, starting with the one that expires first.")
            .field("settings", SETTING.list(), ServerReport::flags)
            .doc(
                "The settings that are set, and the most commonly needed ones. Only the operator can change them.")
            .field("backupDirectory", TEXT.orNull(), ServerReport::backupDirectory)
            .doc("The directory that POST /backup writes to. Null if none is configured.")
            .optional("lastBackup", BACKUP, ServerReport::lastBackup)
            .doc(
                "The newest backup, whether from POST /backup or from goto backup. Omitted if there is none.")
            .optional("automaticBackups", TEXT.list(), ServerReport::automaticBackups)
            .doc(
                "The backups that run by themselves, by the name of their health check: replica, standby, or backup for one that was made with -stale-after.")
            .optional("dataDirectory", TEXT, ServerReport::dataDirectory)
            .doc("The absolute path of the data directory.")
            .named("Server");

    private Json() {}
  }
}
