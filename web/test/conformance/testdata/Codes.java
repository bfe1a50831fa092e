import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/**
 * Prints each Kafka error code: its number, its name, whether it is retriable, and whether it makes a client
 * refresh its metadata.
 */
class Codes {
    public static void main(String[] args) {
        for (var e : Errors.values()) {
            System.out.println(e.code() + " " + e.name() + " " + (e.exception() instanceof RetriableException) + " "
                + (e.exception() instanceof InvalidMetadataException));
        }
    }
}
