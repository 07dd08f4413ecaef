abstract class Context {
    ConfigView orders;

    abstract double errorRate();
}
