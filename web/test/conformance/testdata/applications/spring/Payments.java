import java.util.Map;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.kafka.annotation.BackOff;
import org.springframework.kafka.annotation.DltHandler;
import org.springframework.kafka.annotation.EnableKafkaRetryTopic;
import org.springframework.kafka.annotation.KafkaListener;
import org.springframework.kafka.annotation.RetryableTopic;
import org.springframework.kafka.config.ConcurrentKafkaListenerContainerFactory;
import org.springframework.kafka.config.TopicBuilder;
import org.springframework.kafka.core.DefaultKafkaConsumerFactory;
import org.springframework.kafka.core.DefaultKafkaProducerFactory;
import org.springframework.kafka.core.KafkaAdmin;
import org.springframework.kafka.core.KafkaTemplate;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.scheduling.concurrent.ThreadPoolTaskScheduler;

/**
 * A Spring Kafka application with retry topics. It reads the topic payments and writes each payment that succeeds to
 * the topic paid. A payment's value decides what happens: "good" succeeds, "flaky" succeeds in the first retry, and
 * "bad" fails in both retries and ends in the dead letter topic.
 *
 * <p>Options: slow is the time in milliseconds that each attempt takes. feed is the number of payments that Payments
 * writes a second.
 */
@Configuration(proxyBeanMethods = false)
@EnableKafkaRetryTopic
public class Payments {
    static Options options;

    public static void main(String[] args) {
        options = new Options(args, Map.of("slow", "0", "feed", "0"));
        var context = new AnnotationConfigApplicationContext(Payments.class);
        context.registerShutdownHook();
        if (options.number("feed") > 0) {
            var template = context.getBean(Cashier.class).template();
            Feed.start(options.number("feed"), n -> template.send("payments", "p" + n, n % 10 == 9 ? "bad" : n % 5 == 2 ? "flaky" : "good"));
        }
        System.out.println("RUNNING");
    }

    public record Cashier(KafkaTemplate<String, String> template) {
        @RetryableTopic(attempts = "3", backOff = @BackOff(delay = 1000, multiplier = 2), numPartitions = "3")
        @KafkaListener(topics = "payments", groupId = "cashier")
        public void pay(ConsumerRecord<String, String> payment) throws Exception {
            Thread.sleep(options.number("slow"));
            if (payment.value().equals("bad") || payment.value().equals("flaky") && payment.topic().equals("payments")) {
                throw new IllegalStateException("The bank refused payment " + payment.key());
            }
            template.send("paid", payment.key(), payment.topic()).get();
        }

        @DltHandler
        public void giveUp(ConsumerRecord<String, String> payment) {
            System.out.println("gave up " + payment.key());
        }
    }

    @Bean
    Cashier cashier(KafkaTemplate<String, String> template) {
        return new Cashier(template);
    }

    @Bean
    KafkaAdmin admin() {
        return new KafkaAdmin(options.address());
    }

    @Bean
    NewTopic paid() {
        return TopicBuilder.name("paid").partitions(3).build();
    }

    @Bean
    KafkaTemplate<String, String> kafkaTemplate() {
        return new KafkaTemplate<>(new DefaultKafkaProducerFactory<>(options.address(), new StringSerializer(), new StringSerializer()));
    }

    @Bean
    ConcurrentKafkaListenerContainerFactory<String, String> kafkaListenerContainerFactory() {
        var factory = new ConcurrentKafkaListenerContainerFactory<String, String>();
        factory.setConsumerFactory(new DefaultKafkaConsumerFactory<>(options.settings(Map.of("auto.offset.reset", "earliest")),
            StringDeserializer::new, StringDeserializer::new));
        return factory;
    }

    /** Resumes a retry topic's partition when the delay of its first record is over. */
    @Bean
    TaskScheduler scheduler() {
        return new ThreadPoolTaskScheduler();
    }
}
