// Runs the reports that are too large for one request to a cluster. A job takes minutes, so only a click starts one.

import { call, Problem } from '../api/client.js';
import { inZone } from '../api/zone.js';
import { t } from '../texts.js';
import { redraw } from '../ui/redraw.js';

/**
 * @typedef {import('../api/client.js').Parameters} Query
 *
 * @typedef {object} Requests
 * @property {(query: Query) => Promise<Api.Statistics>} statistics
 * @property {(query: Query) => Promise<Api.ClickPage>} page
 * @property {(query: Query) => Promise<Blob[]>} file
 *
 * @typedef {(requests: Requests) => Promise<void>} Task
 */

export const isTooLarge = (/** @type {unknown} */ error) => error instanceof Problem && error.status === 501;

/** Returns null for a request that needs a job. @template T @param {Promise<T>} request */
export const unlessTooLarge = (request) => request.catch((error) => (isTooLarge(error) ? null : Promise.reject(error)));

/** Yields the complete lines of a response. @returns {AsyncGenerator<Api.ReportLine>} */
async function* linesOf(/** @type {Response} */ { body }) {
  const reader = body?.pipeThrough(new TextDecoderStream()).getReader();
  const read = () => reader?.read().catch(() => Promise.reject(new Error(t.statistics.job.interrupted)));
  let rest = '';
  for (let chunk = await read(); chunk && !chunk.done; chunk = await read()) {
    const lines = (rest + chunk.value).split('\n');
    rest = lines.pop() ?? '';
    yield* lines.map((line) => JSON.parse(line));
  }
}

export class Job {
  /** @type {Api.ReportLine['progress']} */
  progress;

  /** Whether the server is busy with another report. */
  isWaiting = false;

  /** The message of the last run's error. */
  error = '';

  /** @type {AbortController | null} */
  #controller = null;

  get isRunning() {
    return this.#controller !== null;
  }

  /** Runs a task, which can make several requests in turn. */
  async run(/** @type {Task} */ task) {
    this.cancel();
    this.#controller = new AbortController();
    const { signal } = this.#controller;
    let error = '';
    try {
      await task({
        statistics: (query) => this.#read('stats/job', query, signal, (line) => line.statistics),
        page: (query) => this.#read('clicks/job', query, signal, (line) => line.page),
        file: (query) => this.#read('clicks/job', query, signal, (line, parts) => (line.complete ? parts : undefined)),
      });
    } catch (problem) {
      error = /** @type {Error} */ (problem).message;
    }
    if (!signal.aborted) {
      this.cancel();
      this.error = error;
    }
  }

  /** Closes the connection, which ends the job on the server. */
  cancel() {
    this.#controller?.abort();
    this.#controller = null;
    this.error = '';
    this.#show(undefined);
  }

  #show(/** @type {Api.ReportLine['progress']} */ progress, isWaiting = false) {
    this.progress = progress;
    this.isWaiting = isWaiting;
    redraw();
  }

  /**
   * @template T
   * @param {'stats/job' | 'clicks/job'} where
   * @param {Query} query
   * @param {AbortSignal} signal
   * @param {(line: Api.ReportLine, parts: Blob[]) => T | undefined} resultOf
   */
  async #read(where, query, signal, resultOf) {
    const response = await this.#begin(where, query, signal);
    this.#show(undefined);
    /** @type {Blob[]} */
    const parts = [];
    let result;
    // The response is read to its end, because the server takes an earlier disconnect for a cancellation.
    for await (const line of linesOf(response)) {
      signal.throwIfAborted();
      if (line.problem) {
        throw new Problem(line.problem.status, line.problem);
      } else if (line.progress) {
        this.#show(line.progress);
      } else if (line.text) {
        parts.push(new Blob([line.text]));
      }
      result ??= resultOf(line, parts);
    }
    if (!result) {
      throw new Error(t.statistics.job.interrupted);
    }
    return result;
  }

  /** @param {'stats/job' | 'clicks/job'} where @param {Query} query @param {AbortSignal} signal */
  async #begin(where, query, signal) {
    for (;;) {
      try {
        return await inZone((zone) => call('GET', where, { query: { ...query, zone }, signal }));
      } catch (error) {
        if (signal.aborted || !(error instanceof Problem && error.status === 503 && error.retryAfter > 0)) {
          throw error;
        }
        this.#show(undefined, true);
        await new Promise((resolve) => setTimeout(resolve, error.retryAfter * 1000));
      }
    }
  }
}
