abstract class Context {
    ConfigClient config;
}
