package gotourl.aging;

import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Opcode;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.lang.classfile.instruction.InvokeDynamicInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDesc;
import java.lang.constant.DirectMethodHandleDesc;
import java.lang.constant.MethodHandleDesc;
import java.lang.instrument.ClassFileTransformer;
import java.security.ProtectionDomain;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Redirects Goto's calls and method references to {@link SimulatedTime}. A time source without a
 * replacement there fails with a {@code NoSuchMethodError}. Network timeouts keep the real time.
 */
final class TimeTransformer implements ClassFileTransformer {
  private static final Pattern REPLACED =
      Pattern.compile(
          """
          System\\.(nanoTime|currentTimeMillis)
          | (Instant|InstantSource|Clock|Year\\w*|(Local|Offset|Zoned)(Date|Time)+)\\.(now|system\\w*)
          | LockSupport\\.parkNanos | Thread\\.sleep | CountDownLatch\\.(await|countDown)
          | EventExecutor\\.scheduleWithFixedDelay | LinuxThread\\.beNice
          """,
          Pattern.COMMENTS);

  private static final ClassDesc TIME = ClassDesc.of(SimulatedTime.class.getName());

  /** The default resolver loads classes, which would then not be transformed. */
  private final ClassFile files =
      ClassFile.of(
          ClassFile.ClassHierarchyResolverOption.of(
              ClassHierarchyResolver.ofResourceParsing(ClassLoader.getSystemClassLoader())));

  @Override
  public byte @Nullable [] transform(
      ClassLoader loader, String name, Class<?> old, ProtectionDomain domain, byte[] bytes) {
    if (!name.startsWith("gotourl/") || name.startsWith("gotourl/aging/")) {
      return null;
    }
    try {
      ClassModel model = files.parse(bytes);
      for (PoolEntry entry : model.constantPool()) {
        if (entry instanceof MemberRefEntry member && isReplaced(member)) {
          return files.transformClass(
              model, ClassTransform.transformingMethodBodies(TimeTransformer::rewrite));
        }
      }
    } catch (RuntimeException | LinkageError e) {
      TimeAgent.halt(e); // The JVM would ignore the failure.
    }
    return null;
  }

  private static void rewrite(CodeBuilder code, CodeElement element) {
    switch (element) {
      case InvokeInstruction call when isReplaced(call.method()) ->
          code.invokestatic(
              TIME,
              call.name().stringValue(),
              call.opcode() == Opcode.INVOKESTATIC
                  ? call.typeSymbol()
                  : call.typeSymbol().insertParameterTypes(0, call.owner().asSymbol()));
      case InvokeDynamicInstruction call ->
          code.invokedynamic(
              call.invokedynamic()
                  .asSymbol()
                  .withArgs(
                      call.bootstrapArgs().stream()
                          .map(TimeTransformer::redirect)
                          .toArray(ConstantDesc[]::new)));
      default -> code.with(element);
    }
  }

  private static ConstantDesc redirect(ConstantDesc argument) {
    return argument instanceof DirectMethodHandleDesc method
            && isReplaced(method.owner(), method.methodName())
        ? MethodHandleDesc.ofMethod(
            DirectMethodHandleDesc.Kind.STATIC, TIME, method.methodName(), method.invocationType())
        : argument;
  }

  private static boolean isReplaced(MemberRefEntry member) {
    return isReplaced(member.owner().asSymbol(), member.name().stringValue());
  }

  private static boolean isReplaced(ClassDesc owner, String method) {
    return REPLACED.matcher(owner.displayName() + "." + method).matches();
  }
}
