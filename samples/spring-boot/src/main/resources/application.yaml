spring:
  application:
    name: orders
  config:
    import: latchkey:orders
latchkey:
  scope: dev # Set LATCHKEY_SCOPE in each environment, so that they share no lock or election.
  elections: dispatcher
