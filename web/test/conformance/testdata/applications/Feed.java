import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/** Generates endless input, so that an application can be watched without another producer. */
final class Feed {
    /** Calls write with 0, 1, 2 and so on, perSecond times a second, until the process ends. */
    static void start(int perSecond, LongConsumer write) {
        var next = new AtomicLong();
        Executors.newSingleThreadScheduledExecutor()
            .scheduleAtFixedRate(() -> write.accept(next.getAndIncrement()), 0, 1_000_000 / perSecond, TimeUnit.MICROSECONDS);
    }
}
