// Uploads a file for import. The server only responds when the import has finished, so progress comes from polling the
// job. Polling also recovers the result if the connection breaks.

import { callJson, call, get, path, Problem } from '../api/client.js';
import { redraw } from '../ui/redraw.js';
import { currentUser } from '../api/session.js';

/** @typedef {Api.Job} Job */

const PAUSE_MILLIS = 1000;

export const pause = () => new Promise((resolve) => setTimeout(resolve, PAUSE_MILLIS));

export class Upload {
  /** The last known state of the job, or null until the server has started it. */
  job = /** @type {Job | null} */ (null);

  isOffline = false;

  isCancelled = false;

  #connection = new AbortController();
  #hasResponse = false;

  /** The ID of the last job before this upload. Only later jobs can belong to the upload. */
  #before = Infinity;

  /**
   * Uploads a file and waits for the import to end.
   *
   * @param {Blob} file
   * @param {import('../api/client.js').Parameters} query the import parameters
   * @returns {Promise<Job>} the finished job
   * @throws {Problem} if no job was started, because the server was unreachable or rejected the request
   */
  async run(file, query) {
    this.#hasResponse = false;
    this.#before = (await get('jobs')).jobs[0]?.id ?? 0;
    if (this.isCancelled) {
      throw new DOMException('cancelled', 'AbortError');
    }
    void this.#watch();
    try {
      const response = await call('POST', 'import', {
        query,
        body: file,
        headers: { 'Content-Type': 'application/octet-stream' },
        signal: this.#connection.signal,
      });
      this.job = /** @type {Job} */ (await response.json());
      return this.job;
    } catch (error) {
      const job = await this.#outcome(error);
      return error instanceof Problem && error.reading ? { ...job, reading: error.reading } : job;
    } finally {
      this.#hasResponse = true;
    }
  }

  /** Cancels the import. Links that were already imported are kept. */
  async cancel() {
    if (this.#hasResponse) {
      return;
    }
    this.isCancelled = true;
    redraw();
    try {
      await this.#look();
      if (this.job?.state === 'running') {
        await callJson('DELETE', path('jobs/{id}', this.job.id));
      }
    } catch {
      // Ignore the error, because aborting the connection below also ends the job.
    }
    this.#connection.abort();
  }

  async #watch() {
    for (await pause(); !this.#hasResponse; await pause()) {
      await this.#look().catch(() => {});
    }
  }

  async #look() {
    const job = this.job
      ? await get(path('jobs/{id}', this.job.id))
      : (await get('jobs')).jobs.findLast((each) => this.#isOurs(each));
    if (!this.#hasResponse) {
      this.job = job ?? null;
      this.isOffline = false;
      redraw();
    }
  }

  #isOurs(/** @type {Job} */ job) {
    return job.kind === 'import' && job.id > this.#before && job.author === currentUser()?.number;
  }

  /**
   * Polls for the job's result after the upload request has failed.
   *
   * @param {unknown} error the error of the request
   * @returns {Promise<Job>}
   */
  async #outcome(error) {
    const isRefused =
      error instanceof Problem && !error.isOffline && error.type !== 'not-finished' && error.status < 500;
    while (!isRefused) {
      try {
        await this.#look();
        if (!this.job) {
          break;
        }
        if (this.job.state !== 'running') {
          return this.job;
        }
      } catch (problem) {
        if (!(problem instanceof Problem && problem.isOffline) || this.isCancelled) {
          throw problem;
        }
        this.isOffline = true;
        redraw();
      }
      await pause();
    }
    throw error;
  }
}
