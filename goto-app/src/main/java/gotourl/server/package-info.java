/**
 * The server process. {@code ServerAssembly} wires up the components of the other packages, {@code
 * RunningServer} starts and restarts them, and the remaining types monitor, reload and stop them.
 *
 * <p><b>Threads.</b> Each name below stands for one platform thread, unless stated otherwise. Low
 * priority means a nice value of 10 on Linux. The two threads that write click files also yield the
 * core regularly ({@code TimeSlices}). These threads serve requests:
 *
 * <ul>
 *   <li>{@code goto-loop-N}, one per core, handle connections, redirects and pages, and queue new
 *       links. They have short time slices, so that they interrupt background work.
 *   <li>{@code goto-api}, virtual and up to 1,024, handle one API request each.
 *   <li>{@code goto-add}, {@code goto-visit}, {@code goto-suggest}, {@code goto-oidc}, {@code
 *       goto-oidc-logout} and {@code goto-sign-out}, virtual, handle the other requests that may
 *       block on a session or an identity provider.
 *   <li>{@code goto-access}, virtual, stop a stream, search or statistics query when its caller
 *       loses access.
 *   <li>{@code goto-stream}, one per bulk request, import, export or report, do long work that
 *       would block a carrier thread.
 *   <li>Unnamed virtual threads, which {@code Blocking} starts, run the rules for one row of a
 *       batch or for one page. The limits of the batch or request apply to them.
 *   <li>{@code goto-question-N}, two or with a larger heap up to half the cores, run statistics
 *       queries, Parquet downloads and lists by clicks at low priority.
 *   <li>{@code goto-qr-zip-N}, one fewer than those and as many again for admins, draw ZIP files of
 *       QR codes in turns, and {@code goto-qr} draws public QR images. They start on demand, and
 *       have low priority.
 *   <li>{@code goto-password}, on demand and up to a quarter of the cores, hash link passwords.
 *   <li>{@code goto-robots}, on demand, generates {@code /robots.txt}.
 *   <li>{@code goto-admin}, virtual, collects metrics and health checks.
 *   <li>{@code goto-challenge}, virtual, read the files of {@code -acme-webroot}.
 *   <li>{@code goto-dashboard}, virtual, reads and compresses the dashboard's files on first use.
 * </ul>
 *
 * <p>These threads store links and clicks:
 *
 * <ul>
 *   <li>{@code goto-save} runs the save loop. It is the only writer of the journal and its tables,
 *       and is never interrupted.
 *   <li>{@code goto-scan} runs filtered lists and histories at low priority.
 *   <li>{@code goto-maintenance} compacts, writes checkpoints and preloads segments at low
 *       priority. After a start, {@code goto-index} finishes its indexing if a request needs that.
 *   <li>{@code goto-clicks} collects clicks and writes their journal, which {@code
 *       goto-clicks-sync} syncs.
 *   <li>{@code goto-clicks-flush} writes full blocks of clicks, and {@code goto-clicks-files}
 *       merges, reduces and summarizes click files. Both have low priority.
 *   <li>{@code goto-clean-up} empties the trash, and removes expired links and audit events.
 *   <li>{@code goto-read-ahead}, {@code goto-replace}, {@code goto-undo} and {@code goto-backup},
 *       one per job, read ahead for an import, replace in targets, undo a job and copy segments.
 * </ul>
 *
 * <p>These threads run the process:
 *
 * <ul>
 *   <li>{@code main} starts the server, and {@code stop} shuts it down cleanly.
 *   <li>{@code goto-prepare} and {@code goto-load} load Netty's native library and part of the
 *       checkpoint at startup.
 *   <li>{@code goto-watchdog} and {@code goto-exit} end the process after a fatal error. The first
 *       also resizes the heap.
 *   <li>{@code goto-refusals}, virtual, logs the number of rejected requests once a minute.
 *   <li>{@code goto-progress} shows the progress of a command on a terminal.
 * </ul>
 *
 * <p>These threads exist only with their feature:
 *
 * <ul>
 *   <li>{@code goto-blocklist}, {@code goto-allowlist}, {@code goto-check-exempt}, {@code
 *       goto-user-scopes} and the virtual {@code goto-certificate} watch those files.
 *   <li>{@code goto-access-log} writes the access log, and the virtual {@code
 *       goto-access-log-watch} reports when a write hangs.
 *   <li>{@code goto-replica} uploads the journal's new frames and commits them. {@code
 *       goto-replica-files} uploads clicks, audit events and compacted segments, and deletes unused
 *       objects. Up to eight virtual {@code goto-replica-download} fetch objects for a restore.
 *   <li>{@code goto-acme} orders certificates.
 *   <li>{@code goto-titles}, {@code goto-icons}, {@code goto-link-checks} and {@code goto-geoip}
 *       make outbound requests.
 *   <li>Each HTTP client has {@code goto-outbound-dns} threads that resolve names, and a {@code
 *       goto-outbound-timer} that enforces its deadlines.
 *   <li>{@code goto-webhooks} schedules deliveries, {@code goto-webhook-log} writes the event log,
 *       and {@code goto-webhook-clicks} batches clicks. Each request has a virtual {@code
 *       goto-webhook}.
 * </ul>
 *
 * <p>A server in a cluster also has these threads:
 *
 * <ul>
 *   <li>{@code goto-join} joins the cluster, and then saves the snapshot for outages.
 *   <li>{@code goto-cluster}, virtual and up to 10,000, run the store calls that wait for the
 *       cluster.
 *   <li>{@code goto-cassandra-*} are the driver's, and handle the connections to the nodes.
 *   <li>{@code goto-refresh-*}, one per shared table, fetch other servers' changes and save
 *       counters.
 *   <li>{@code goto-clicks-share} uploads clicks at low priority, and {@code goto-jobs} uploads
 *       jobs.
 *   <li>{@code goto-clean-up-clicks} folds click aggregates and erases deleted links from them.
 *   <li>{@code goto-webhook-heartbeat} keeps this server's segment of the event log open.
 * </ul>
 */
@NullMarked
package gotourl.server;

import org.jspecify.annotations.NullMarked;
