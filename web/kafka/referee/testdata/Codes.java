import org.apache.kafka.common.errors.InvalidMetadataException;
import org.apache.kafka.common.errors.RetriableException;
import org.apache.kafka.common.protocol.Errors;

/** Prints each error code of Kafka: its number, its name, whether it is retriable, and whether it asks for metadata. */
class Codes {
    public static void main(String[] args) {
        for (var e : Errors.values()) {
            System.out.println(e.code() + " " + e.name() + " " + (e.exception() instanceof RetriableException) + " "
                + (e.exception() instanceof InvalidMetadataException));
        }
    }
}
