package gotourl.aging;

import gotourl.json.JsonTree;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Instant;
import javax.management.JMException;

/** The Java agent that installs {@link SimulatedTime}, and takes the test's commands. */
public final class TimeAgent {
  /** Requests the {@link ProcessUsage}. Every other command is the time to advance to. */
  static final String MEASURE = "measure";

  private TimeAgent() {}

  /** Starts the agent. The arguments are the test's loopback port, a comma, and the time. */
  public static void premain(String arguments, Instrumentation instrumentation) {
    String[] parts = arguments.split(",", 2);
    SimulatedTime.set(Instant.parse(parts[1]));
    instrumentation.addTransformer(new TimeTransformer());
    Thread.ofPlatform().daemon().name("time-agent").start(() -> serve(Integer.parseInt(parts[0])));
  }

  private static void serve(int port) {
    try (Socket test = new Socket(InetAddress.getLoopbackAddress(), port)) {
      DataInputStream in = new DataInputStream(test.getInputStream());
      DataOutputStream out = new DataOutputStream(test.getOutputStream());
      while (true) {
        out.writeUTF(run(in.readUTF()));
      }
    } catch (IOException | InterruptedException | JMException | RuntimeException e) {
      halt(e);
    }
  }

  private static String run(String command) throws IOException, InterruptedException, JMException {
    if (command.equals(MEASURE)) {
      return JsonTree.write(ProcessUsage.measure());
    }
    SimulatedTime.set(Instant.parse(command));
    SimulatedTime.awaitIdle();
    return "";
  }

  static void halt(Throwable failure) {
    failure.printStackTrace();
    Runtime.getRuntime().halt(1);
  }
}
