package gotourl.link.service;

import gotourl.concurrent.SerialTask;
import gotourl.link.AddOptions;
import gotourl.link.LinkContent;
import gotourl.link.LinkStore;
import gotourl.link.LinkStore.Existing;
import gotourl.link.LinkStore.Peek;
import gotourl.link.LinkStore.Reserved;
import gotourl.link.LinkStore.Taken;
import gotourl.link.LinkStore.Unsaved;
import gotourl.link.LinkWrites;
import gotourl.link.Shortened;
import gotourl.link.Shortened.NoFreeCode;
import gotourl.link.code.CodeAlphabet;
import gotourl.link.code.CodeFormat;
import gotourl.link.code.CodeGenerator;
import gotourl.link.code.DomainKey;
import gotourl.link.code.LinkKey;
import gotourl.link.code.LinkKey.Invalid;
import gotourl.link.code.LinkKey.Valid;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Adds links with generated codes. Each code is derived from a sequence number. There is one
 * sequence per code length, identified by that length. Sequence 0 produces the original program's
 * sequential codes (0, 1, 2 and so on).
 */
final class CodeAllocator {

  /**
   * The number of consecutive code collisions allowed before giving up. Even with half of all codes
   * taken, this happens by chance only once in 2^65 calls, so it indicates abuse.
   */
  static final int MAX_SKIPS = 64;

  private static final int SEQUENTIAL = 0;

  private final DomainKey domain;
  private final LinkStore store;
  private final LinkWrites writes;
  private final CodeAlphabet alphabet;

  /**
   * The code generator. It is created lazily, because the store's generator secret can change until
   * the first sequence number is claimed.
   */
  private volatile @Nullable CodeGenerator generator;

  private final List<NumberAllocator> numbers = new ArrayList<>();

  /**
   * Whether a generated code has ever collided with a custom code. After the first collision, each
   * generated code is looked up before the store is asked to add it.
   */
  private volatile boolean hasCollided;

  /** The sequence used if no code length is requested. It advances when its codes run out. */
  private volatile int first;

  CodeAllocator(LinkStore store, LinkWrites writes, Shortener.Options options) {
    domain = store.domain();
    this.store = store;
    this.writes = writes;
    alphabet = options.alphabet();
    CodeGenerator any = new CodeGenerator(store.secret(), domain.foldsCase());
    first = options.sequential() ? SEQUENTIAL : options.keyLength();
    // As in the original program, sequential codes start at the store's next link number, so that
    // they skip the codes of imported links.
    numbers.add(
        new NumberAllocator(
            store, SEQUENTIAL, Long.MAX_VALUE, options.maxWaiting(), store::nextNumber));
    for (int length = CodeGenerator.MIN_LENGTH; length <= CodeGenerator.MAX_LENGTH; length++) {
      numbers.add(
          new NumberAllocator(store, length, any.capacity(length), options.maxWaiting(), () -> 0));
    }
  }

  CompletionStage<Shortened> add(
      DomainKey domain,
      LinkContent content,
      CodeFormat format,
      AddOptions options,
      UrlGuard guard) {
    Attempt attempt = new Attempt(domain, content, format, options, guard);
    attempt.steps.ask();
    return attempt.result;
  }

  /**
   * Stops allocating codes. Each stage completes when a sequence has released its unused numbers.
   */
  List<CompletionStage<Boolean>> close() {
    return numbers.stream().map(NumberAllocator::close).toList();
  }

  /** Returns why no valid code can have this format, or empty if the format is usable. */
  Optional<LinkKey.Fault> fault(CodeFormat format) {
    int length = format.length().orElse(CodeGenerator.MIN_LENGTH);
    // Validate a sample code. Any digits work, because generation skips individual invalid codes.
    String code = format.prefix() + "0".repeat(length);
    return LinkKey.parse(domain, code) instanceof Invalid(LinkKey.Fault fault)
        ? Optional.of(fault)
        : Optional.empty();
  }

  private CodeGenerator generator() {
    CodeGenerator known = generator;
    if (known == null) {
      known = new CodeGenerator(store.secret(), domain.foldsCase());
      generator = known;
    }
    return known;
  }

  /** Moves the default to the next code length if the exhausted sequence is the default. */
  private synchronized void endSequence(int sequence) {
    if (sequence == first) {
      first = sequence + 1;
    }
  }

  /**
   * Adds one link. If the generated code is invalid or taken, it tries the next sequence number, up
   * to {@link #MAX_SKIPS} times. If a code length is exhausted, it moves on to the next length.
   */
  private final class Attempt implements NumberAllocator.Taker {

    private final DomainKey domain;
    private final LinkContent content;
    private final CodeFormat format;
    private final UrlGuard guard;
    private final AddOptions options;
    private final CompletableFuture<Shortened> result = new CompletableFuture<>();
    private final SerialTask steps = new SerialTask(this::step);

    // The mutable fields are accessed by step() and by callbacks, but never concurrently.
    private int sequence;
    private int skips;
    private long number = NumberAllocator.LATER;
    private long used = NumberAllocator.LATER;
    private @Nullable Shortened added;

    Attempt(
        DomainKey domain,
        LinkContent content,
        CodeFormat format,
        AddOptions options,
        UrlGuard guard) {
      this.domain = domain;
      this.content = content;
      this.format = format;
      this.guard = guard;
      this.options = options.forGeneratedCode();
      this.sequence = format.length().orElse(first);
    }

    private void step() {
      try {
        if (added != null) {
          settle(added);
        }
        added = null;
        if (!result.isDone()) {
          tryNumbers();
        }
      } catch (RuntimeException defect) {
        broken(defect);
      }
    }

    private void settle(Shortened outcome) {
      switch (outcome) {
        case Unsaved unsaved -> {
          // The number can be reused only after QUEUE_FULL, which guarantees that nothing was
          // written.
          if (unsaved.cause() == Unsaved.Cause.QUEUE_FULL) {
            numbers.get(sequence).giveBack(used);
          }
          result.complete(outcome);
        }
        case Existing _ -> {
          numbers.get(sequence).giveBack(used);
          result.complete(outcome);
        }
        case Taken _, Reserved _ -> {
          hasCollided = true;
          skip();
        }
        default -> result.complete(outcome);
      }
    }

    /** Tries sequence numbers until it starts saving the link or has to wait for another number. */
    private void tryNumbers() {
      while (!result.isDone()) {
        long taken = number;
        number = NumberAllocator.LATER;
        if (taken == NumberAllocator.LATER) {
          // The callback may fire before take() returns, in which case it schedules step() again.
          taken = numbers.get(sequence).take(this);
        }
        if (taken == NumberAllocator.LATER) {
          return;
        }
        String digits = digits(taken);
        String allowed = alphabet.nextAllowed(digits, domain.foldsCase());
        if (!allowed.equals(digits)) {
          // This is no collision. A third of the random codes or more are allowed, but millions of
          // sequential codes in a row can start with a look-alike.
          if (sequence == SEQUENTIAL) {
            numbers.get(sequence).skipTo(generator().sequentialNumber(allowed));
          }
          continue;
        }
        LinkKey key = key(digits);
        if (key != null && !(hasCollided && store.peek(key) instanceof Peek.Found)) {
          used = taken;
          add(key);
          return;
        }
        skip();
      }
    }

    private String digits(long number) {
      return sequence == SEQUENTIAL
          ? generator().sequential(number)
          : generator().code(sequence, number);
    }

    /** Returns the key, or null if the code is invalid or reserved, like robots.txt. */
    private @Nullable LinkKey key(String digits) {
      return LinkKey.parse(domain, format.prefix() + digits) instanceof Valid(LinkKey key)
              && !LinkKey.isSiteFile(key.code())
          ? key
          : null;
    }

    private void add(LinkKey key) {
      Supplier<CompletionStage<Shortened>> save =
          () ->
              new LinkWriter(store, writes)
                  .create(key, content, options)
                  .thenApply(outcome -> outcome);
      var _ =
          (format.equals(CodeFormat.DEFAULT)
                  ? save.get()
                  : guard.createGenerated(key, content, save))
              .whenComplete((outcome, defect) -> {
                if (defect == null) {
                  added = outcome;
                  steps.ask();
                } else {
                  broken(defect);
                }
              });
    }

    private void skip() {
      skips++;
      if (skips > MAX_SKIPS) {
        result.complete(new NoFreeCode());
      }
    }

    @Override
    public void number(long granted) {
      number = granted;
      steps.ask();
    }

    @Override
    public void usedUp() {
      if (sequence == SEQUENTIAL || sequence == CodeGenerator.MAX_LENGTH) {
        result.complete(new NoFreeCode());
      } else {
        endSequence(sequence);
        sequence++;
        steps.ask();
      }
    }

    @Override
    public void unsaved(Unsaved unsaved) {
      result.complete(unsaved);
    }

    @Override
    public void broken(Throwable defect) {
      result.completeExceptionally(defect);
    }
  }
}
