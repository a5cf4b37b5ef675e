# The call from payments to database in circuit-breaker/cascade.
# - bulkhead becomes max_connections: it queues only with HTTP/1.1, and each host gets one connection even above the limit
static_resources:
  listeners:
    - name: payments
      address:
        socket_address:
          address: 127.0.0.1
          port_value: 10000
      filter_chains:
        - filters:
            - name: envoy.filters.network.http_connection_manager
              typed_config:
                "@type": type.googleapis.com/envoy.extensions.filters.network.http_connection_manager.v3.HttpConnectionManager
                stat_prefix: payments
                route_config:
                  virtual_hosts:
                    - name: database
                      domains:
                        - "*"
                      routes:
                        - match:
                            prefix: /
                          route:
                            cluster: database
                            timeout: 1.5s
                            retry_policy:
                              retry_on: 5xx
                              num_retries: 2
                              per_try_timeout: 0.25s
                              retry_back_off:
                                base_interval: 0.025s
                                max_interval: 0.25s
                              retry_host_predicate:
                                - name: envoy.retry_host_predicates.previous_hosts
                                  typed_config:
                                    "@type": type.googleapis.com/envoy.extensions.retry.host.previous_hosts.v3.PreviousHostsPredicate
                              host_selection_retry_max_attempts: 2
                            hedge_policy:
                              hedge_on_per_try_timeout: true
                http_filters:
                  - name: envoy.filters.http.router
                    typed_config:
                      "@type": type.googleapis.com/envoy.extensions.filters.http.router.v3.Router
  clusters:
    - name: database
      type: STRICT_DNS
      lb_policy: LEAST_REQUEST
      least_request_lb_config:
        choice_count: 2
        active_request_bias:
          default_value: 1.0
          runtime_key: active_request_bias
      circuit_breakers:
        thresholds:
          - priority: DEFAULT
            max_connections: 100
            max_pending_requests: 1024
            max_requests: 1000000000
            retry_budget:
              budget_percent:
                value: 20.0
              min_retry_concurrency: 3
      outlier_detection:
        consecutive_5xx: 5
        enforcing_consecutive_5xx: 100
        interval: 10s
        base_ejection_time: 30s
        max_ejection_time: 300s
        max_ejection_percent: 10
        always_eject_one_host: false
        enforcing_success_rate: 100
        success_rate_minimum_hosts: 5
        success_rate_request_volume: 100
        success_rate_stdev_factor: 1900
        enforcing_failure_percentage: 0
        failure_percentage_threshold: 85
        failure_percentage_minimum_hosts: 5
        failure_percentage_request_volume: 50
      common_lb_config:
        healthy_panic_threshold:
          value: 50.0
      load_assignment:
        cluster_name: database
        endpoints:
          - lb_endpoints:
              - endpoint:
                  address:
                    socket_address:
                      address: database-1
                      port_value: 8080
              - endpoint:
                  address:
                    socket_address:
                      address: database-2
                      port_value: 8080
