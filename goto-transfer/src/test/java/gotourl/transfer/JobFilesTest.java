package gotourl.transfer;

class JobFilesTest extends JobStoreContract {

  @Override
  protected JobStore start() {
    return new JobFiles(directory);
  }

  @Override
  protected Jobs reader() {
    return jobs(start());
  }
}
