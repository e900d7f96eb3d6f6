// Sends HTTP requests to a port on loopback at a fixed rate, however long the responses take. Each request is timed
// from when it was due, so a request that waits for a free connection counts its wait. The program never sleeps,
// because waking up would add the same delay to every server. Give it a core of its own.
//
// Usage: paced PORT FILE RATE SECONDS CONNECTIONS
// FILE has the requests, each followed by a zero byte. The output has the form of that of result.lua.
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <err.h>
#include <netinet/tcp.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <time.h>
#include <unistd.h>

enum { MAX_REQUESTS = 1 << 20, MAX_CONNECTIONS = 1024, TIMEOUT_SECONDS = 10 };

struct connection {
  int socket;
  double due;
  size_t received;
  char response[4096];
};

static char *requests[MAX_REQUESTS];
static struct connection connections[MAX_CONNECTIONS];

// The idle connections, as a queue, so that all of them are used in turn.
static struct connection *idle[MAX_CONNECTIONS];
static size_t idle_first, idle_end;

static double now(void) {
  struct timespec time;
  clock_gettime(CLOCK_MONOTONIC, &time);
  return time.tv_sec + time.tv_nsec / 1e9;
}

static int read_requests(const char *name) {
  FILE *file = fopen(name, "r");
  if (!file) err(1, "%s", name);
  int count = 0;
  for (size_t size = 0; count < MAX_REQUESTS && getdelim(&requests[count], &size, 0, file) > 0; size = 0) count++;
  if (count == 0) errx(1, "%s has no requests", name);
  fclose(file);
  return count;
}

static void open_connection(struct connection *connection, int port, int epoll) {
  struct sockaddr_in address = {.sin_family = AF_INET, .sin_port = htons(port), .sin_addr = {htonl(INADDR_LOOPBACK)}};
  struct epoll_event event = {.events = EPOLLIN, .data.ptr = connection};
  int on = 1;
  connection->socket = socket(AF_INET, SOCK_STREAM, 0);
  if (connect(connection->socket, (struct sockaddr *)&address, sizeof address) ||
      setsockopt(connection->socket, IPPROTO_TCP, TCP_NODELAY, &on, sizeof on) ||
      epoll_ctl(epoll, EPOLL_CTL_ADD, connection->socket, &event))
    err(1, "cannot connect to port %d", port);
  idle[idle_end++ % MAX_CONNECTIONS] = connection;
}

static void send_request(const char *request, double due) {
  struct connection *connection = idle[idle_first++ % MAX_CONNECTIONS];
  ssize_t length = strlen(request);
  connection->due = due;
  connection->received = 0;
  if (send(connection->socket, request, length, MSG_NOSIGNAL) != length) err(1, "cannot send a request");
}

// Reads from a connection, and returns whether its response is complete.
static int receive(struct connection *connection) {
  char *response = connection->response;
  ssize_t bytes =
      read(connection->socket, response + connection->received, sizeof connection->response - 1 - connection->received);
  if (bytes <= 0) errx(1, "the server has closed a connection, or its response is too long");
  connection->received += bytes;
  response[connection->received] = 0;
  char *end = strstr(response, "\r\n\r\n");
  if (!end) return 0;
  static const char header[] = "\r\ncontent-length:";
  char *length = strcasestr(response, header);
  if (!length) errx(1, "a response has no Content-Length");
  return response + connection->received >= end + 4 + atoi(length + strlen(header));
}

static int compare(const void *one, const void *other) {
  double a = *(const double *)one, b = *(const double *)other;
  return (a > b) - (a < b);
}

int main(int argc, char **argv) {
  if (argc != 6) errx(2, "usage: paced PORT FILE RATE SECONDS CONNECTIONS");
  int request_count = read_requests(argv[2]), rate = atoi(argv[3]), seconds = atoi(argv[4]), count = atoi(argv[5]);
  if (rate < 1 || seconds < 1 || count < 1 || count > MAX_CONNECTIONS)
    errx(2, "RATE and SECONDS must be positive, and CONNECTIONS from 1 to %d", MAX_CONNECTIONS);
  long total = (long)rate * seconds, sent = 0, answered = 0, bad = 0;
  double *millis = calloc(total, sizeof *millis);
  int epoll = epoll_create1(0);
  if (!millis || epoll < 0) err(1, "cannot start");
  for (int i = 0; i < count; i++) open_connection(&connections[i], atoi(argv[1]), epoll);
  srandom(getpid());
  usleep(100000); // Lets the server accept the connections.

  double start = now();
  while (answered < total) {
    double time = now(), due = start + (double)sent / rate;
    if (time > start + seconds + TIMEOUT_SECONDS) errx(1, "%ld requests have no response", total - answered);
    if (sent < total && due <= time && idle_first < idle_end) {
      send_request(requests[random() % request_count], due);
      sent++;
    }
    struct epoll_event event;
    if (epoll_wait(epoll, &event, 1, 0) == 1 && receive(event.data.ptr)) {
      struct connection *connection = event.data.ptr;
      millis[answered++] = (now() - connection->due) * 1e3;
      bad += strncmp(connection->response, "HTTP/1.1 3", 10) != 0;
      idle[idle_end++ % MAX_CONNECTIONS] = connection;
    }
  }
  double elapsed = now() - start;
  qsort(millis, total, sizeof *millis, compare);
  printf("RESULT %ld %.0f %ld %.3f %.3f\n", total, total / elapsed, bad, millis[total / 2], millis[total * 99 / 100]);
}
