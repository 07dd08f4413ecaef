openapi: 3.1.0
info:
  title: Latchkey HTTP API
  version: "1"
  summary: Configuration, locks and cluster management for Latchkey
  description: |
    A *namespace* contains *keys*. A key can have several segments separated by slashes, such as `db/url`. Names are
    percent-encoded UTF-8. Each change to a key creates a *version* (1, 2, 3); numbering continues if the key is
    deleted and re-created. To prevent lost updates, make a write conditional on the version that you read
    (`If-Match`).

    Zxids and session IDs are strings because they exceed the range of JavaScript numbers. Errors are RFC 9457 problem
    documents; `detail` describes the cause and the fix.

    Until the first user is created, requests are not authenticated, and some operations require the admin key. After
    that, every request must authenticate with an access token (`Authorization: Bearer`), a user name and password
    (`Basic`), or the sign-in cookie. 401 means that authentication failed, and 403 that permission was denied.

    The ACLs of znodes also apply, and a request matches only their `world` and `ip` entries. An administrator can
    exempt any request with the header `Latchkey-Override-Acl: true`, which the audit log records.

    A request body must not exceed 1,000,000 bytes, or 4,000,000 if it has the values of several keys. JSON must not
    exceed 1,000 levels, 1,400,000 characters per string, or 1,024 values per MiB of the server's heap. A request that
    expands to more memory than the server can provide fails with an error that names the limit.

    Each operation's `x-permission` is the rule that the caller must have, or `none`, `authenticated` or the role `admin`.
  license:
    name: Apache-2.0
    identifier: Apache-2.0
servers:
  - url: /
tags:
  - name: configuration
  - name: releases
  - name: cluster
  - name: locks
  - name: access
  - name: webhooks
  - name: health
paths:
  /api/v1/namespaces:
    get:
      tags: [configuration]
      operationId: listNamespaces
      x-permission: authenticated
      summary: List namespaces in sorted order
      parameters:
        - $ref: "#/components/parameters/Consistency"
      x-example:
        url: /api/v1/namespaces
        status: 200
        response: |-
          {"namespaces": [{"name": "orders", "description": "", "color": "", "review": false}]}
      responses:
        "200":
          description: The namespaces
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Namespaces"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}:
    put:
      tags: [configuration]
      operationId: createNamespace
      x-permission: administer NS/
      summary: Create a namespace
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: If-None-Match
          in: header
          description: If set, the response is 412 if the namespace exists
          schema: {type: string}
        - name: withSettings
          in: query
          description: >-
            Restore the settings, drafts and gray releases that the namespace had when it was deleted, unless it has
            newer ones. Gray releases stay archived if the namespace requires review or rejects their values; the response
            then lists the invalid values as warnings. Active rollouts and scheduled releases end
          schema: {type: boolean, default: false}
      x-example:
        url: /api/v1/namespaces/orders
        status: 201
        response: |-
          {"name": "orders"}
      responses:
        "200":
          description: The namespace already exists
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Namespace"}
        "201":
          description: Created
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Namespace"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteNamespace
      x-permission: administer NS/
      summary: Delete an empty namespace
      description: >-
        Empty prefixes are deleted too, and the namespace's rollouts and scheduled releases end. The history of deleted
        keys is retained.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: withSettings
          in: query
          description: >-
            Also remove the settings, drafts and gray releases, which can be restored later. Otherwise the next
            namespace with this name inherits them
          schema: {type: boolean, default: false}
        - name: dryRun
          in: query
          description: Report what would be removed without changing anything. Requires withSettings
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The result of the dry run
          content:
            application/json:
              schema:
                type: object
                required: [name, replacesEarlier, drafts, gray]
                properties:
                  name: {type: string}
                  replacesEarlier: {type: boolean, description: Whether it discards the retained settings of an earlier namespace with this name}
                  drafts: {type: integer, description: Number of drafts}
                  gray: {type: integer, description: Number of gray releases}
        "204":
          description: Deleted
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/keys:
    get:
      tags: [configuration]
      operationId: listKeys
      x-permission: read NS/KEY
      summary: List keys in lexicographic order, with pagination
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 10000, default: 100}
        - name: after
          in: query
          description: Return only keys after this one, which does not have to exist
          schema: {type: string}
      x-example:
        url: /api/v1/namespaces/orders/keys?limit=10
        status: 200
        response: |-
          {"keys": [{"key": "pool.max", "version": 3, "author": "ann",
           "comment": "too many connections", "bytes": 2, "timeMs": 1798362861133}]}
      responses:
        "200":
          description: A page of keys
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/descriptions:
    get:
      tags: [configuration]
      operationId: listDescriptions
      x-permission: read NS/KEY
      summary: List the descriptions of keys in lexicographic order, with pagination
      description: Includes deleted and unpublished keys. The namespace does not have to exist
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: key
          in: query
          description: Return only the description of this key
          schema: {type: string}
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 2000, default: 2000}
        - name: after
          in: query
          description: Return only keys after this one, which does not have to exist
          schema: {type: string}
      responses:
        "200":
          description: A page of the described keys that the caller can read
          content:
            application/json:
              schema:
                type: object
                required: [descriptions]
                properties:
                  descriptions:
                    type: array
                    items:
                      type: object
                      required: [key, description]
                      properties:
                        key: {type: string}
                        description: {type: string}
                  next: {type: string, description: The `after` value for the next page. Absent on the last page}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [configuration]
      operationId: describeKeys
      x-permission: write NS/KEY
      summary: Set or remove the descriptions of keys atomically
      description: >-
        Creates no version or release, notifies no application, and needs no review. A key must be published, or be part
        of a draft, gray release or rollout
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [changes]
              properties:
                changes:
                  type: array
                  description: The keys and their new descriptions
                  minItems: 1
                  maxItems: 200
                  items:
                    type: object
                    additionalProperties: false
                    required: [key, description]
                    properties:
                      key: {type: string}
                      description: {type: string, maxLength: 1024, description: "One line of text. An empty string removes the description"}
                      ifDescription: {type: string, description: "The text to replace, or an empty string for none. Returns 409 if the change would replace another text. Requires `read` permission"}
      responses:
        "204": {description: The keys have these descriptions}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/deleted:
    get:
      tags: [configuration]
      operationId: listDeletedKeys
      x-permission: read NS/KEY
      summary: List deleted keys, most recently deleted first
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 10000, default: 100}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The deletions. Roll back to the preceding version to restore a `restorable` key
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeletedKeys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/changes:
    get:
      tags: [configuration]
      operationId: waitForChange
      x-permission: read NS/KEY
      summary: Long-poll for the next change
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: after
          in: query
          description: The `zxid` of the previous response. If omitted, the response returns the zxid to start from
          schema: {type: string}
        - name: waitMs
          in: query
          description: "Maximum wait for a change, in milliseconds"
          schema: {type: integer, minimum: 0, maximum: 60000, default: 0}
      responses:
        "200":
          description: The changes of one transaction, or none if the wait timed out
          content:
            application/json:
              schema:
                type: object
                required: [zxid, restart, complete, changes]
                properties:
                  zxid: {$ref: "#/components/schemas/Zxid"}
                  restart: {type: boolean, description: "The changes since `after` are no longer available. Reload all values, then continue from this zxid"}
                  complete: {type: boolean, description: "True if applying these changes to the values at `after` yields the state at this zxid. If false, more changes follow and intermediate states may be inconsistent, so reload all values"}
                  changes:
                    type: array
                    items: {$ref: "#/components/schemas/PolledChange"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/subscriptions:
    post:
      tags: [configuration]
      operationId: pollSubscription
      x-permission: read NS/KEY
      summary: Receive an instance's values, including gray values, and acknowledge them
      description: >-
        A long poll that any server can continue and that is safe to retry. Each request registers the instance and
        reports its status. The namespace need not exist.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [id, sequence, instance]
              properties:
                id: {type: string, minLength: 8, maxLength: 100, description: "A random ID of this subscription, such as a UUID. Keep it secret, and use a new one after a restart"}
                sequence: {type: integer, format: int64, minimum: 1, description: Increases by 1 with each request}
                instance: {type: string, description: The instance name}
                application: {type: string, description: Defaults to the instance name}
                labels:
                  type: object
                  description: "Instance labels, which gray releases match"
                  additionalProperties: {type: string}
                prefix: {type: string, description: Subscribe only to this key and the keys under it}
                cursor: {type: string, description: "The `cursor` of the previous response, which acknowledges that response. Omit it to receive all values"}
                held:
                  type: array
                  maxItems: 1000
                  description: "Keys that the instance has values for. A `reset` or a `closed` request fails with 403 if the caller may not read one of them, and with 503 `data-lost` if one is missing but was not deleted"
                  items: {type: string}
                waitMs: {type: integer, minimum: 0, maximum: 50000, default: 0, description: "Maximum wait for a change, in milliseconds"}
                pending: {type: boolean, default: false, description: The instance is still applying the values and does not acknowledge them yet}
                rejected:
                  type: array
                  maxItems: 100
                  description: All values that the instance currently rejects, oldest first
                  items:
                    type: object
                    additionalProperties: false
                    required: [key, reason]
                    properties:
                      key: {type: string}
                      version: {type: integer, description: The received version. Omit it for a deleted key}
                      reason: {type: string}
                closed: {type: boolean, default: false, description: The instance is exiting cleanly}
      responses:
        "200":
          description: The next changes, or none if the wait timed out
          content:
            application/json:
              schema:
                type: object
                required: [cursor, reset, more, changes]
                properties:
                  cursor: {type: string}
                  reset: {type: boolean, description: Discard all values before applying the changes}
                  more: {type: boolean, description: Poll again before using the values}
                  namespaceExists: {type: boolean, description: Present with `reset`}
                  replaced: {type: boolean, description: "With `reset`, true if a backup was restored"}
                  changes:
                    type: array
                    items:
                      type: object
                      required: [key, version, value]
                      properties:
                        key: {type: string}
                        version: {type: integer, description: Negative for a gray value}
                        value: {type: [string, "null"], description: Null if the key was deleted}
                        encoding: {$ref: "#/components/schemas/Encoding"}
        "204": {description: The subscription was closed}
        default: {$ref: "#/components/responses/Problem"}

  /api/v1/namespaces/{namespace}/delivery:
    get:
      tags: [configuration]
      operationId: getDelivery
      x-permission: read NS/KEY
      summary: Get the delivery status of a change for each subscribed instance
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: zxid
          in: query
          description: The zxid from the write response. Defaults to the latest change
          schema: {type: string}
        - name: key
          in: query
          description: Limits the report to the current value of this key
          schema: {type: string}
        - $ref: "#/components/parameters/KnownRevision"
        - $ref: "#/components/parameters/RevisionWait"
      responses:
        "200":
          description: The verdict, and the status of each instance
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Delivery"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [configuration]
      operationId: queryDelivery
      x-permission: read NS/KEY
      summary: Check whether the current values of several keys are in effect
      description: Changes nothing. Without `keys`, `releases` and `gray`, it covers every key that has a history
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/KnownRevision"
        - $ref: "#/components/parameters/RevisionWait"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                keys: {type: array, items: {type: string}, description: Keys to cover}
                releases: {type: array, items: {type: integer}, description: Numbers of releases whose keys to cover}
                zxid: {type: string, description: The verdict is `superseded` if a key has changed after this zxid and the releases}
                gray: {type: integer, minimum: 1, description: Number of a gray release whose values and instances to cover instead}
      responses:
        "200":
          description: The verdict, and the status of each instance
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Delivery"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/clients:
    get:
      tags: [configuration]
      operationId: listFollowers
      x-permission: read NS/KEY
      summary: List the instances subscribed to a namespace and whether each has its latest change
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The instances. `pending` counts those that lack a change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Followers"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/keys/{key}:
    get:
      tags: [configuration]
      operationId: getKey
      x-permission: read NS/KEY
      summary: Get a value and its version metadata
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Raw"
        - $ref: "#/components/parameters/KnownVersions"
        - $ref: "#/components/parameters/At"
      x-example:
        url: /api/v1/namespaces/orders/keys/pool.max
        status: 200
        response: |-
          {"namespace": "orders", "key": "pool.max", "version": 1, "kind": "PUT", "author": "ann",
           "comment": "initial", "timeMs": 1798362861052, "zxid": "4294967299", "bytes": 2,
           "value": "20", "encoding": "utf-8"}
      responses:
        "200": &value
          description: The value
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Entry"}
            text/plain: {schema: {type: string}}
            application/octet-stream: {schema: {type: string, format: binary}}
        "304": {$ref: "#/components/responses/Unchanged"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [configuration]
      operationId: putKey
      x-permission: write NS/KEY
      summary: Set a value
      description: >-
        The body is the raw value, at most 1,000,000 bytes. The namespace and missing prefixes are created
        automatically.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
        - $ref: "#/components/parameters/Check"
      requestBody: {$ref: "#/components/requestBodies/Value"}
      x-example:
        url: /api/v1/namespaces/orders/keys/pool.max
        headers: {Content-Type: text/plain, Latchkey-Comment: initial}
        body: "20"
        status: 201
        response: |-
          {"namespace": "orders", "key": "pool.max", "version": 1, "kind": "PUT", "author": "ann",
           "comment": "initial", "timeMs": 1798362861052, "zxid": "4294967299", "changed": true}
      responses:
        "200": &changed
          description: The key was updated, or kept its version because the value is unchanged
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Written"}
        "201": &made
          description: The key was created or re-created
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Written"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteKey
      x-permission: write NS/KEY
      summary: Delete a key
      description: >-
        The key's versions are retained and can be restored. If the key has child keys, only its value is deleted.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
      x-example:
        url: /api/v1/namespaces/orders/keys/pool.max
        status: 200
        response: |-
          {"namespace": "orders", "key": "pool.max", "version": 7, "kind": "DELETE", "author": "ann",
           "comment": "", "timeMs": 1798362861364, "zxid": "4294967306"}
      responses:
        "200": &deleted
          description: Deleted. The deletion is recorded as a version
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/Change"
                  - type: object
                    properties:
                      endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/history/{key}:
    get:
      tags: [configuration]
      operationId: getHistory
      x-permission: read NS/KEY
      summary: List the retained versions of a key, newest first, or get one version with its value
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Version"
      x-example:
        url: /api/v1/namespaces/orders/history/pool.max
        status: 200
        response: |-
          {"namespace": "orders", "key": "pool.max", "revisions": [{"version": 2, "kind": "PUT",
           "author": "ann", "comment": "", "timeMs": 1798362861107, "zxid": "4294967300"},
           {"version": 1, "kind": "PUT", "author": "ann", "comment": "initial",
           "timeMs": 1798362861052, "zxid": "4294967299"}]}
      responses:
        "200": &history
          description: The versions, or the requested version
          content:
            application/json:
              schema:
                oneOf:
                  - $ref: "#/components/schemas/History"
                  - $ref: "#/components/schemas/StoredRevision"
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollback/{key}:
    post:
      tags: [configuration]
      operationId: rollbackKey
      x-permission: write NS/KEY
      summary: Roll back a key by publishing an earlier value as a new version
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
      requestBody: {$ref: "#/components/requestBodies/Rollback"}
      x-example:
        url: /api/v1/namespaces/orders/rollback/pool.max
        headers: {Content-Type: application/json}
        body: |-
          {"version": 1, "comment": "too many connections"}
        status: 200
        response: |-
          {"namespace": "orders", "key": "pool.max", "version": 3, "kind": "ROLLBACK", "author": "ann",
           "comment": "too many connections", "timeMs": 1798362861133, "zxid": "4294967301",
           "restores": 1, "changed": true}
      responses:
        "200": *changed
        "201": *made
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/value:
    get:
      tags: [configuration]
      operationId: getValue
      x-permission: read NS/KEY
      summary: Same as `GET keys/{key}`, with `key` as a query parameter
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Raw"
        - $ref: "#/components/parameters/KnownVersions"
        - $ref: "#/components/parameters/At"
      responses:
        "200": *value
        "304": {$ref: "#/components/responses/Unchanged"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [configuration]
      operationId: putValue
      x-permission: write NS/KEY
      summary: Same as `PUT keys/{key}`, with `key` as a query parameter
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
        - $ref: "#/components/parameters/Check"
      requestBody: {$ref: "#/components/requestBodies/Value"}
      x-example:
        url: /api/v1/namespaces/orders/value?key=pool.max
        headers: {Content-Type: text/plain, If-Match: '"1"'}
        body: "25"
        status: 200
        response: |-
          {"namespace": "orders", "key": "pool.max", "version": 2, "kind": "PUT", "author": "ann",
           "comment": "", "timeMs": 1798362861107, "zxid": "4294967300", "changed": true}
      responses:
        "200": *changed
        "201": *made
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteValue
      x-permission: write NS/KEY
      summary: Same as `DELETE keys/{key}`, with `key` as a query parameter
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
      responses:
        "200": *deleted
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/history:
    get:
      tags: [configuration]
      operationId: getHistoryOfValue
      x-permission: read NS/KEY
      summary: Same as `GET history/{key}`, with `key` as a query parameter
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Version"
      responses:
        "200": *history
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollback:
    post:
      tags: [configuration]
      operationId: rollbackValue
      x-permission: write NS/KEY
      summary: Same as `POST rollback/{key}`, with `key` as a query parameter
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
      requestBody: {$ref: "#/components/requestBodies/Rollback"}
      responses:
        "200": *changed
        "201": *made
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/values:
    get:
      tags: [configuration]
      operationId: listValues
      x-permission: read NS/KEY
      summary: Get the current or past values of all keys under a prefix
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/At"
        - name: prefix
          in: query
          description: Key prefix
          schema: {type: string}
        - name: after
          in: query
          description: The last key of the previous page
          schema: {type: string}
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 100000, default: 10000}
        - name: partly
          in: query
          description: >-
            If 1 and `at` is set, keys whose history does not cover that point are listed in `unknown` instead of
            failing the request
          schema: {type: integer, minimum: 0, maximum: 1, default: 0}
      x-example:
        url: /api/v1/namespaces/orders/values
        status: 200
        response: |-
          {"zxid": "4294967301", "entries": [{"namespace": "orders", "key": "pool.max", "version": 3,
           "kind": "ROLLBACK", "author": "ann", "comment": "too many connections",
           "timeMs": 1798362861133, "zxid": "4294967301", "restores": 1, "bytes": 2, "value": "20",
           "encoding": "utf-8"}]}
      responses:
        "200":
          description: The keys in order, with at most 16,000,000 bytes of values
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Values"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [configuration]
      operationId: getValues
      x-permission: read NS/KEY
      summary: Get the current values of the listed keys
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [keys]
              properties:
                keys: {type: array, minItems: 1, maxItems: 1000, items: {type: string}, description: The keys to read}
      responses:
        "200":
          description: The keys that exist and that the caller can read, in order. If `next` is set, request the keys after it again
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Values"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/releases:
    get:
      tags: [releases]
      operationId: listReleases
      x-permission: read NS/KEY
      summary: List releases, newest first
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: before
          in: query
          description: Only releases with lower numbers
          schema: {type: integer, minimum: 1}
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 1000, default: 50}
      responses:
        "200":
          description: Releases that changed at least one key that the caller can read
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Releases"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [releases]
      operationId: publishRelease
      x-permission: write NS/KEY
      summary: Change several keys atomically
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Check"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              description: Must contain either `changes` or `drafts`
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                changes:
                  type: array
                  minItems: 1
                  description: "The keys to set or delete, with their new values"
                  items: {$ref: "#/components/schemas/WantedChange"}
                drafts:
                  description: Keys whose drafts to publish, or true for all drafts
                  oneOf:
                    - {type: boolean, const: true}
                    - {type: array, minItems: 1, items: {type: string}}
                    - {type: array, minItems: 1, description: Keys with the draft versions that the caller reviewed, items: {$ref: "#/components/schemas/SeenDraft"}}
                dryRun: {type: boolean, default: false, description: Validate the release without changing anything}
                ifClaim: {type: integer, minimum: 1, description: Reject the request with 409 if a claim after this one covers a changed key}
                rollout: {type: boolean, description: "Whether drafts without a plan follow the rollout policy of the namespace. Defaults to true, or to false with override"}
                override: &override {type: boolean, default: false, description: "Bypass review, a required rollout and a canary's rejection. Requires a comment and administer permission on the namespace"}
      x-example:
        url: /api/v1/namespaces/orders/releases
        headers: {Content-Type: application/json}
        body: |-
          {"comment": "Black Friday", "changes": [{"key": "pool.min", "value": "5"},
           {"key": "pool.max", "value": "30", "ifVersion": 3}]}
        status: 201
        response: |-
          {"namespace": "orders", "number": 4, "kind": "CHANGE", "author": "ann",
           "comment": "Black Friday", "timeMs": 1798362861208, "zxid": "4294967302", "changed": 2,
           "changes": [{"key": "pool.min", "version": 1, "kind": "PUT"}, {"key": "pool.max",
           "version": 4, "kind": "PUT"}]}
      responses: &released
        "200":
          description: >-
            No release was created, because nothing changed or because a gray release or a rollout was started (see `gray` and `rollout`)
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Unreleased"}
        "201":
          description: The new release
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Release"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/releases/{release}:
    get:
      tags: [releases]
      operationId: getRelease
      x-permission: read NS/KEY
      summary: Get a release with the previous and new values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Release"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ReleaseWithValues"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/releases/{release}/undo:
    post:
      tags: [releases]
      operationId: undoRelease
      x-permission: write NS/KEY
      summary: Roll back a release by publishing the previous values as a new release
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Release"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                force: {type: boolean, default: false, description: Also roll back keys that have changed since the release}
                versions:
                  type: object
                  description: Keys to roll back although they have changed since the release, each with its required current version, or 0 if it must not exist
                  additionalProperties: {type: integer, minimum: 0}
                split: &split
                  type: boolean
                  default: false
                  description: >-
                    Publish only the keys that fit into one release instead of failing, and skip keys that already have the target
                    value. Repeat the request while the response has `more`.
                override: *override
      x-example:
        url: /api/v1/namespaces/orders/releases/4/undo
        headers: {Content-Type: application/json}
        body: |-
          {"comment": "the sale has ended"}
        status: 201
        response: |-
          {"namespace": "orders", "number": 5, "kind": "ROLLBACK", "author": "ann",
           "comment": "the sale has ended", "timeMs": 1798362861235, "zxid": "4294967303",
           "changed": 2, "restores": 4, "changes": [{"key": "pool.max", "version": 5, "kind": "PUT"},
           {"key": "pool.min", "version": 2, "kind": "DELETE"}]}
      responses: *released
  /api/v1/namespaces/{namespace}/gray:
    get:
      tags: [releases]
      operationId: listGrayReleases
      x-permission: read NS/KEY
      summary: List gray (canary) releases with their delivery status
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: >-
            Gray releases that contain a key that the caller can read. If two contain the same key, the first takes
            precedence
          content:
            application/json:
              schema:
                type: object
                required: [gray]
                properties:
                  gray:
                    type: array
                    items: {$ref: "#/components/schemas/GrayRelease"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [releases]
      operationId: startGrayRelease
      x-permission: write NS/KEY
      summary: Start a gray release
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Check"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - $ref: "#/components/schemas/Audience"
                - type: object
                  required: [changes]
                  properties:
                    author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                    comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                    priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: "If two gray releases contain the same key, the higher priority takes precedence"}
                    dryRun: {type: boolean, default: false, description: Only report which connected instances would match}
                    attempt: {type: string, maxLength: 100, description: "Idempotency key. While the gray release is active, a request with the same key, rules and values returns it instead of starting another"}
                    override: *override
                    changes:
                      type: array
                      minItems: 1
                      description: "The keys to set or delete, with their new values"
                      items: {$ref: "#/components/schemas/WantedChange"}
      x-example:
        url: /api/v1/namespaces/orders/gray
        headers: {Content-Type: application/json}
        body: |-
          {"labels": {"zone": "a"}, "changes": [{"key": "pool.max", "value": "50"}]}
        status: 201
        response: |-
          {"number": 1, "labels": {"zone": "a"}, "percent": 100, "author": "ann",
           "timeMs": 1798362861268, "keys": [{"key": "pool.max", "kind": "PUT"}], "clients": [],
           "version": 1}
      responses:
        "200":
          description: The matching instances
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayPreview"}
        "201":
          description: The gray release was started
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayRelease"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/gray/{number}:
    get:
      tags: [releases]
      operationId: getGrayRelease
      x-permission: read NS/KEY
      summary: Get a gray release with its values and the published values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/GrayNumber"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The gray release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayReleaseWithValues"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [releases]
      operationId: changeAudience
      x-permission: write NS/KEY
      summary: Change the target instances of a gray release
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/GrayNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - $ref: "#/components/schemas/Audience"
                - type: object
                  properties:
                    version: {$ref: "#/components/schemas/SeenVersion"}
      responses:
        "200":
          description: The updated gray release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayRelease"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [releases]
      operationId: abortGrayRelease
      x-permission: write NS/KEY
      summary: Abort a gray release and revert its instances to the published values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/GrayNumber"
      responses:
        "204": {description: Aborted}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/gray/{number}/promote:
    post:
      tags: [releases]
      operationId: promoteGrayRelease
      x-permission: write NS/KEY
      summary: Promote a gray release to all instances as one release
      description: >-
        Fails with changed-since if one of its keys was published after the gray release started, unless `versions`
        contains that key's current version. Requires `override` if an instance has rejected the values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/GrayNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                override: *override
                versions:
                  type: object
                  additionalProperties: {type: integer, minimum: 0}
                  description: >-
                    The current version of each key as seen by the caller, or 0 if the key does not exist. Omitted
                    keys default to their version at the start of the gray release
                force: {type: boolean, default: false, description: Overwrite values that were published after the gray release started}
      x-example:
        url: /api/v1/namespaces/orders/gray/1/promote
        headers: {Content-Type: application/json}
        body: |-
          {"comment": "healthy in zone a"}
        status: 201
        response: |-
          {"namespace": "orders", "number": 6, "kind": "CHANGE", "author": "ann",
           "comment": "healthy in zone a", "timeMs": 1798362861327, "zxid": "4294967305", "changed": 1,
           "changes": [{"key": "pool.max", "version": 6, "kind": "PUT"}]}
      responses: *released
  /api/v1/namespaces/{namespace}/claims:
    post:
      tags: [releases]
      operationId: claimKeys
      x-permission: write NS/KEY
      summary: Claim keys for a deployment job, so that older jobs cannot change them
      description: Affects only releases and rollouts that specify an earlier claim in `ifClaim`
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                keys: {type: array, items: {type: string}, description: "The keys. If omitted, or if the namespace would have more than 500 claimed keys, the claim covers all keys"}
                verify: {type: integer, minimum: 1, description: "Create no claim, and return 409 if a claim after this one covers one of the keys"}
      responses:
        "200":
          description: The claim
          content:
            application/json:
              schema:
                type: object
                required: [claim]
                properties:
                  claim: {type: integer, description: "The number for `ifClaim`"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollouts:
    get:
      tags: [releases]
      operationId: listRollouts
      x-permission: read NS/KEY
      summary: List rollouts and scheduled releases, newest first
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The active rollouts and the last 100 ended ones that contain a key that the caller can read
          content:
            application/json:
              schema:
                type: object
                required: [rollouts]
                properties:
                  rollouts:
                    type: array
                    items: {$ref: "#/components/schemas/Rollout"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [releases]
      operationId: startRollout
      x-permission: write NS/KEY
      summary: Start a rollout, or schedule a rollout or a release
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Check"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              allOf:
                - $ref: "#/components/schemas/RolloutPlan"
                - type: object
                  required: [changes]
                  properties:
                    author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                    comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                    override: *override
                    dryRun: {type: boolean, default: false, description: Validate the rollout and return its reach without changing anything}
                    replaces: {type: integer, minimum: 1, description: "With `dryRun`: validate as if this rollout had been aborted"}
                    ifClaim: {type: integer, minimum: 1, description: Reject the request with 409 if a claim after this one covers a changed key}
                    changes:
                      type: array
                      minItems: 1
                      description: "The keys to set or delete, with their new values"
                      items: {$ref: "#/components/schemas/WantedChange"}
      x-example:
        url: /api/v1/namespaces/orders/rollouts
        headers: {Content-Type: application/json}
        body: |-
          {"steps": ["1", "25%", "all"], "holdMs": 300000, "changes": [{"key": "pool.min",
           "value": "10"}]}
        status: 201
        response: |-
          {"namespace": "orders", "number": 1, "state": "running", "active": true, "steps": ["1",
           "25%", "all"], "holdMs": 300000, "keys": [{"key": "pool.min", "kind": "PUT"}],
           "author": "ann"}
      responses:
        "200":
          description: The result of a dry run
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutPreview"}
        "201":
          description: The rollout was started or scheduled
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollouts/{number}:
    get:
      tags: [releases]
      operationId: getRollout
      x-permission: read NS/KEY
      summary: Get a rollout with its events and the state of each instance
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
        - $ref: "#/components/parameters/Consistency"
      responses: &rollout
        "200":
          description: The rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollouts/{number}/pause:
    post:
      tags: [releases]
      operationId: pauseRollout
      x-permission: write NS/KEY
      summary: Pause a rollout at its current step
      description: The selected instances keep the values, and harm still causes a rollback
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutAction"}
      responses: *rollout
  /api/v1/namespaces/{namespace}/rollouts/{number}/resume:
    post:
      tags: [releases]
      operationId: resumeRollout
      x-permission: write NS/KEY
      summary: Resume a paused rollout
      description: Restarts the hold after a manual pause. After harm or missing evidence, repeats the step without the instances that caused the pause
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutAction"}
      responses: *rollout
  /api/v1/namespaces/{namespace}/rollouts/{number}/repeat:
    post:
      tags: [releases]
      operationId: repeatRolloutStep
      x-permission: write NS/KEY
      summary: Start the paused step of a rollout again
      description: Unlike a resume, it still requires evidence from the instances that caused the pause
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutAction"}
      responses: *rollout
  /api/v1/namespaces/{namespace}/rollouts/{number}/promote:
    post:
      tags: [releases]
      operationId: promoteRollout
      x-permission: write NS/KEY
      summary: Publish a rollout or a scheduled release to all instances now
      description: Requires `override` if the namespace requires review or rollouts, or if a canary has rejected the values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                override: *override
                version: {$ref: "#/components/schemas/SeenVersion"}
      responses:
        "200":
          description: The rollout
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollouts/{number}/retry:
    post:
      tags: [releases]
      operationId: retryRollout
      x-permission: write NS/KEY
      summary: Start a new rollout with the values and plan of a failed one
      description: The rollout must be `retryable`, and its keys must be unchanged. A cancelled change keeps its time if that is in the future
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
        - $ref: "#/components/parameters/Check"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                override: *override
                overwrite: {type: boolean, default: false, description: Retry a cancelled change although its keys have changed}
      responses:
        "201":
          description: The new rollout
          content:
            application/json:
              schema: {$ref: "#/components/schemas/RolloutStatus"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/rollouts/{number}/abort:
    post:
      tags: [releases]
      operationId: abortRollout
      x-permission: write NS/KEY
      summary: Abort a scheduled, running or paused rollout
      description: The selected instances revert to the published values
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/RolloutNumber"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/RolloutAction"}
      responses: *rollout
  /api/v1/namespaces/{namespace}/restore:
    post:
      tags: [releases]
      operationId: restoreNamespace
      x-permission: write NS/KEY
      summary: Restore all or selected keys to a point in time, as a new release
      description: >-
        Restoring all keys also ends the namespace's rollouts and scheduled releases, even if no key changes, and requires
        write permission on their keys. So does a request whose `versions` lists every key that differs, if the caller may
        write the whole namespace.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [at]
              properties:
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
                at: {type: string, description: Same format as the query parameter `at`}
                versions:
                  type: object
                  minProperties: 1
                  additionalProperties: {type: integer, minimum: 0}
                  description: >-
                    Restore only these keys. Nothing is restored unless each key is still at the given version (0 if
                    it does not exist)
                split: *split
                override: *override
      responses: *released
  /api/v1/namespaces/{namespace}/property-changes:
    post:
      tags: [releases]
      operationId: compareProperties
      x-permission: read NS/KEY
      summary: List the properties that differ between two values
      description: Compares the supplied values in the format of the key, and marks the properties that a key which the caller can read overrides. Changes nothing.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [key]
              properties:
                key: {type: string, description: The key whose format applies}
                before: {type: string, description: The old value; omit it for a new key}
                after: {type: string, description: The new value; omit it for a deletion}
                writtenKeys: {type: array, items: {type: string}, description: "The other keys that the change writes. A file among them overrides nothing, because its new value is unknown."}
                deletedKeys: {type: array, items: {type: string}, description: The other keys that the change deletes}
      responses:
        "200":
          description: The differences, with secrets masked
          content:
            application/json:
              schema:
                type: object
                properties:
                  properties:
                    type: object
                    description: Absent unless the format is YAML, properties or JSON
                    required: [removed, changed, added, changes]
                    properties:
                      removed: {type: integer, description: The number of removed properties}
                      changed: {type: integer, description: The number of changed properties}
                      added: {type: integer, description: The number of added properties}
                      overridden: {type: integer, description: "How many of these have no effect, because another key overrides the property; absent if none"}
                      problem: {type: string, description: Why the values cannot be compared}
                      changes:
                        type: array
                        description: At most 100 of each kind, removals first. Texts are shortened to 200 characters.
                        items:
                          type: object
                          required: [name, condition]
                          properties:
                            name: {type: string, description: The property name as in Spring Boot}
                            condition: {type: string, description: "When its document applies, such as `profile prod`; empty if it always does"}
                            before: {type: string, description: Absent if the property is added}
                            after: {type: string, description: Absent if the property is removed}
                            overriddenBy: {type: string, description: The key that overrides the property}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/split:
    post:
      tags: [configuration]
      operationId: splitFile
      x-permission: read NS/KEY
      summary: Split a file into keys, without storing them
      description: Fails with status 400 and the line number if the file is malformed or ambiguous.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [fileName, contentBase64]
              properties:
                fileName: {type: string, description: "The file's name, which implies the default format"}
                contentBase64: {type: string, description: "The file, at most 1,000,000 bytes"}
                format: {$ref: "#/components/schemas/FileFormat"}
                yamlScalars:
                  type: string
                  enum: [strict, spring, literal]
                  description: Whether an unquoted value such as `1.10` is rejected (the default), converted as in Spring Boot, or kept as written
                existingKeys: {type: array, items: {type: string}, description: "The destination's keys, so that the property `db.url` updates an existing `db/url`"}
      responses:
        "200":
          description: The keys
          content:
            application/json:
              schema:
                type: object
                required: [keys, warnings]
                properties:
                  keys:
                    type: array
                    description: The keys, sorted by name
                    items:
                      type: object
                      required: [key, value, description]
                      properties:
                        key: {type: string, description: The key's name}
                        value: {type: string, description: The key's value}
                        description: {type: string, description: "The comment above the property, or empty"}
                  warnings: {type: array, items: {type: string}, description: How some applications read the keys differently from the file}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/join:
    post:
      tags: [configuration]
      operationId: joinKeys
      x-permission: read NS/KEY
      summary: Join the keys in the request into one file
      description: Fails with status 400 if one file cannot represent the keys.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [format, keys]
              properties:
                format: {$ref: "#/components/schemas/FileFormat"}
                keys:
                  type: array
                  description: The keys to join
                  items:
                    type: object
                    additionalProperties: false
                    required: [key, valueBase64]
                    properties:
                      key: {type: string, description: The key's name}
                      valueBase64: {type: string, description: The key's value}
                      description: {type: string, description: The comment to write above the property}
      responses:
        "200":
          description: The file
          content:
            application/json:
              schema:
                type: object
                required: [content, warnings]
                properties:
                  content: {type: string, description: The file's text}
                  warnings: {type: array, items: {type: string}, description: "Omitted values, and names that some readers reject"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/plan:
    post:
      tags: [releases]
      operationId: plan
      x-permission: read NS/KEY
      summary: Compare a wanted state with the published values, without changing anything
      description: >-
        The wanted state is `changes`, `at` or `undo`. Keys that the caller may not read count as absent. The namespace
        need not exist. Publish each step with the version of `current` as `ifVersion`, or with 0 if there is none.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of steps
          schema: {type: integer, minimum: 1, maximum: 10000, default: 10000}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                changes:
                  type: array
                  description: The wanted values. If they exceed one request, send them in key order and set `more`
                  items: {$ref: "#/components/schemas/WantedChange"}
                at: {type: string, description: "The release, zxid or time to restore. Unchanged keys are omitted"}
                undo: {type: array, items: {type: integer}, description: "The releases to undo, in order. Unchanged keys are omitted"}
                prefix: {type: string, description: "Also list the other keys under this prefix, which must contain `changes`. Empty for the whole namespace"}
                prune: {type: boolean, default: false, description: Delete these other keys}
                onConflict: {type: string, enum: [skip, overwrite, abort], default: overwrite, description: "Whether a key with a different value gets `KEEP`, `CHANGE` or `CONFLICT`"}
                after: {type: string, description: The `next` of the previous page. Changes up to this key are ignored}
                more: {type: boolean, default: false, description: End the page at the last key of `changes`}
                zxid: {type: string, description: "The `zxid` of the first page, so that all pages describe one state"}
      responses:
        "200":
          description: A page of steps, in key order
          content:
            application/json:
              schema:
                type: object
                required: [zxid, namespaceExists, steps]
                properties:
                  zxid: {$ref: "#/components/schemas/Zxid"}
                  namespaceExists: {type: boolean}
                  steps:
                    type: array
                    items:
                      type: object
                      required: [key, kind]
                      properties:
                        key: {type: string}
                        kind:
                          type: string
                          enum: [ADD, CHANGE, DELETE, UNCHANGED, KEEP, CONFLICT, OTHER]
                          description: "`CONFLICT` also marks a failed `ifVersion`. `OTHER` is a key under `prefix` that is neither wanted nor pruned"
                        current: {$ref: "#/components/schemas/Entry", description: "The published value, except for `OTHER`"}
                        restored: {$ref: "#/components/schemas/Entry", description: "With `at` or `undo`, the value to restore"}
                        undoes:
                          type: object
                          description: The key's last release, if it is an override, or a rollback that has withdrawn the wanted value
                          required: [release, rollback, author, comment]
                          properties:
                            release: {type: integer}
                            rollback: {type: boolean}
                            author: {type: string}
                            comment: {type: string}
                  next: {type: string, description: The `after` value for the next page. Absent on the last page}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/plan/parts:
    post:
      tags: [releases]
      operationId: planParts
      x-permission: write NS/KEY
      summary: Divide changes into as few releases as possible, without changing anything
      description: If the list exceeds one request, start the next request with the changes of the last part.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [changes]
              properties:
                author: {type: string, maxLength: 200, description: Author of the releases}
                comment: {type: string, maxLength: 2000, description: Comment of the releases}
                drafts: {type: boolean, default: false, description: Whether the changes are first saved as drafts}
                changes:
                  type: array
                  description: The keys, each with the length of its new value, or 0 for a deletion
                  items:
                    type: object
                    additionalProperties: false
                    required: [key, bytes]
                    properties:
                      key: {type: string}
                      bytes: {type: integer, minimum: 0}
      responses:
        "200":
          description: The parts
          content:
            application/json:
              schema:
                type: object
                required: [counts]
                properties:
                  counts: {type: array, items: {type: integer}, description: The number of consecutive changes in each release}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/preflight:
    post:
      tags: [releases]
      operationId: preflight
      x-permission: write NS/KEY
      summary: Simulate a bulk operation and its undo, without changing anything
      description: >-
        Fails with the error that one of the releases would get, for example for an exceeded quota. Specify exactly one of
        `releases`, `undo` and `at`.
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                author: {type: string, maxLength: 200, description: Author of the simulated releases}
                comment: {type: string, maxLength: 2000, description: Comment of the simulated releases}
                releases:
                  type: array
                  description: For each release, the length of each new value in bytes, or null to delete the key
                  items:
                    type: object
                    additionalProperties: {type: [integer, "null"], minimum: 0}
                undo: {type: array, items: {type: integer}, description: "The releases to undo, in order"}
                force: {type: boolean, default: false, description: Also undo keys that have changed since}
                at: {type: string, description: "The release, zxid or time to restore"}
                reservedBytes: {type: integer, format: int64, minimum: 0, description: Memory that the operation uses in other namespaces first}
      responses:
        "200":
          description: The operation would succeed
          content:
            application/json:
              schema:
                type: object
                required: [releases, changed, memoryBytes, irreversible]
                properties:
                  releases: {type: integer, description: The number of releases that it would publish}
                  changed: {type: integer, description: The number of keys that it would change}
                  memoryBytes: {type: integer, format: int64, description: The growth of the data in memory}
                  irreversible: {type: array, items: {type: string}, description: "What an undo would not restore, or the limit that would prevent it"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/drafts:
    get:
      tags: [releases]
      operationId: listDrafts
      x-permission: read NS/KEY
      summary: List drafts
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: request
          in: query
          description: List only the drafts with this `request`, and include their values
          schema: {type: string}
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The drafts of keys that the caller can read
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Drafts"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [releases]
      operationId: saveDrafts
      x-permission: write NS/KEY
      summary: Save several drafts atomically, as one review request
      description: If the namespace requires review, the drafts join the requests of the drafts that they replace, whose approvals are cleared
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [changes]
              properties:
                changes:
                  type: array
                  minItems: 1
                  description: "`ifVersion` is the version that a draft is based on, and is checked when the draft is published"
                  items: {$ref: "#/components/schemas/WantedChange"}
                versions:
                  type: object
                  description: The version of each existing draft to replace. The other keys must have no draft
                  additionalProperties: {type: integer, minimum: 0}
                first: {$ref: "#/components/schemas/FirstAudience"}
                plan: {$ref: "#/components/schemas/RolloutPlan"}
                author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
                comment: {type: string, maxLength: 2000, description: Comment to record for the change}
      responses:
        "201":
          description: Saved
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Drafts"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/drafts/{key}:
    get:
      tags: [releases]
      operationId: getDraft
      x-permission: read NS/KEY
      summary: Get a draft and the published value
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The draft
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DraftWithValues"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [releases]
      operationId: saveDraft
      x-permission: write NS/KEY
      summary: Save a draft, which clears the approvals of its review request
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - name: request
          in: query
          description: The ID of a review request to add the draft to. By default, a replaced draft stays in its request, and a new draft starts one
          schema: {type: string}
        - name: deletion
          in: query
          allowEmptyValue: true
          description: Save a draft deletion. The body is ignored
          schema: {type: string}
        - name: base
          in: query
          description: The version that the draft is based on, or 0 for a new key. Defaults to the current version
          schema: {type: integer, minimum: 0}
        - name: plan
          in: query
          description: >-
            Rollout steps or a publication time, as a RolloutPlan in JSON, such as `{"steps": ["1", "all"]}`. An approval
            covers the plan
          schema: {type: string}
        - name: first
          in: query
          description: >-
            Gray release rules to apply when the draft is published, as a FirstAudience in JSON, such as `{"percent":
            10}`
          schema: {type: string}
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": &draft
          description: Saved
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Draft"}
        "201": *draft
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [releases]
      operationId: discardDraft
      x-permission: write NS/KEY
      summary: Discard a draft
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - name: requestRevision
          in: query
          description: Discard all drafts of the review request, which must have this `requestRevision`. By default, the other drafts remain and lose their approvals
          schema: {type: string}
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "204": {description: Discarded}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/editors/{key}:
    put:
      tags: [configuration]
      operationId: openKey
      x-permission: write NS/KEY
      summary: Register as an editor of a key and list the other editors
      description: Repeat the request every few seconds. The registration expires after one minute and is not persisted.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Window"
        - $ref: "#/components/parameters/Author"
      responses:
        "200":
          description: The other editors. A name is empty if that editor is anonymous
          content:
            application/json:
              schema: {type: object, required: [others], properties: {others: {type: array, items: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: closeKey
      x-permission: write NS/KEY
      summary: Unregister as an editor of a key
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Window"
      responses:
        "204": {description: Unregistered}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/declines:
    post:
      tags: [releases]
      operationId: declineDrafts
      x-permission: write NS/KEY
      summary: Decline specific versions of other users' drafts
      description: Removes the approvals of their review requests. The decline remains until the request is changed or approved
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [drafts, comment]
              properties:
                drafts: {type: array, minItems: 1, items: {allOf: [{$ref: "#/components/schemas/SeenDraft"}, {required: [version]}]}, description: Keys with the draft versions that the caller reviewed}
                comment: {type: string, minLength: 1, maxLength: 2000, description: Reason for declining the drafts}
      responses:
        "200":
          description: Declined
          content:
            application/json:
              schema: {type: object, required: [declined], properties: {declined: {type: integer}}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/approvals:
    post:
      tags: [releases]
      operationId: approveDrafts
      x-permission: write NS/KEY
      summary: Approve specific versions of other users' drafts
      description: An approval counts once the caller has listed every draft of a review request. The caller must be able to read and write all of its keys
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [drafts]
              properties:
                drafts:
                  type: array
                  minItems: 1
                  description: Keys with the draft versions that the caller reviewed
                  items:
                    type: object
                    required: [key, version]
                    properties:
                      key: {type: string}
                      version: {type: integer, minimum: 1, description: The draft version}
      responses:
        "200":
          description: Approved. The drafts can be published unless `missing` is set
          content:
            application/json:
              schema:
                type: object
                required: [approved]
                properties:
                  approved: {type: integer}
                  missing: {type: string, description: Human-readable list of drafts whose review requests still require an approval}
                  publishBefore: {type: string, description: "The earliest start time of the drafts, in ISO 8601 format. They are not scheduled until they are published"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/settings:
    get:
      tags: [configuration]
      operationId: getNamespaceSettings
      x-permission: read NS/KEY
      summary: Get the description, review and retention settings of a namespace
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200": &settings
          description: The settings
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NamespaceSettings"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [configuration]
      operationId: setNamespaceSettings
      x-permission: administer NS/
      summary: Replace the settings. Omitted fields are reset to their defaults, except the review settings
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/NamespaceSettings"}
      responses:
        "200": *settings
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/formats:
    get:
      tags: [configuration]
      operationId: getFormats
      x-permission: read NS/
      summary: Get the declared formats and schemas, and the validation level
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200": &formats
          description: Formats and schemas
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Formats"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [configuration]
      operationId: setFormats
      x-permission: administer NS/
      summary: Replace the declared formats and schemas
      parameters:
        - $ref: "#/components/parameters/Namespace"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Formats"}
      responses:
        "200": *formats
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/attention:
    get:
      tags: [releases]
      operationId: listAttention
      x-permission: authenticated
      summary: List rollouts, gray releases, rejected values, crashes and review requests
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: namespace
          in: query
          description: Defaults to all namespaces
          schema: {type: string}
      responses:
        "200":
          description: The entries about keys that the caller can read. Without `namespace`, at most 1,000 of each kind
          content:
            application/json:
              schema:
                type: object
                required: [rollouts, crashes, grayReleases, rejected, reviews]
                properties:
                  rollouts:
                    type: array
                    description: >-
                      Active rollouts and schedules, and those that were rolled back or cancelled in the last three days,
                      unless a later release or rollout includes one of their keys. Outcomes have no `reason`
                    items: {$ref: "#/components/schemas/Rollout"}
                  crashes:
                    type: array
                    description: >-
                      Releases within five minutes of which an instance disconnected without a clean exit and did not reconnect,
                      unless one of the keys has changed since. A crash is listed for ten minutes, and for up to three days
                      while no instance of its application is connected. A server forgets crashes when it restarts
                    items: {$ref: "#/components/schemas/CrashedRelease"}
                  grayReleases:
                    type: array
                    description: Active gray releases that are not part of a rollout
                    items:
                      type: object
                      required: [namespace, number, timeMs, keys]
                      properties:
                        namespace: {type: string}
                        number: {type: integer}
                        timeMs: {$ref: "#/components/schemas/Moment"}
                        keys: {type: array, items: {type: string}}
                  rejected:
                    type: array
                    description: Keys whose current value a connected instance rejects
                    items:
                      type: object
                      required: [namespace, key, instances]
                      properties:
                        namespace: {type: string}
                        key: {type: string}
                        instances: {type: integer, description: Number of instances that reject it}
                  reviews:
                    type: array
                    description: The first draft of each request in a namespace that requires review
                    items:
                      allOf:
                        - $ref: "#/components/schemas/Draft"
                        - {type: object, required: [drafts], properties: {drafts: {type: integer, description: Number of drafts in the request}}}
                  omitted:
                    type: object
                    description: By namespace, the number of entries beyond that limit. Request the namespace to list them. Absent if there are none
                    additionalProperties: {type: integer}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/instances:
    get:
      tags: [configuration]
      operationId: listInstances
      x-permission: authenticated
      summary: List the connected instances that subscribe over HTTP, which have no session
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 10000, default: 10000}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The instances with a subscription that the caller can read
          content:
            application/json:
              schema:
                type: object
                required: [total, instances]
                properties:
                  next: {$ref: "#/components/schemas/Next"}
                  total: {type: integer}
                  instances:
                    type: array
                    items:
                      type: object
                      required: [application, instance, identity, address, reads]
                      properties:
                        application: {type: string}
                        instance: {type: string}
                        identity: {type: string}
                        address: {type: string}
                        reads: {type: array, items: {type: string}, description: Namespaces and key prefixes}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/search:
    get:
      tags: [configuration]
      operationId: searchKeys
      x-permission: authenticated
      summary: Search keys in all namespaces
      description: >-
        Each word must occur in the namespace and key, the value, the description, the comment of the latest
        version, or the full name of a property in a well-formed YAML, JSON or properties value, such as
        `spring.datasource.url`. The search is case-insensitive
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: q
          in: query
          required: true
          description: Space-separated search terms
          schema: {type: string, minLength: 1, maxLength: 500}
        - $ref: "#/components/parameters/After"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 1000, default: 50}
      responses:
        "200":
          description: The results found within one second
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FoundKeys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/events:
    get:
      tags: [configuration]
      operationId: followNamespace
      x-permission: read NS/KEY
      summary: Stream the committed changes of a namespace
      description: |
        Server-sent events with JSON data: `put` carries a `PutEvent`, `delete` a `Change`, and `resync` a
        `ResyncEvent`. If the caller loses read permission, the stream ends with a `refused` event that carries a
        `Problem`.

        The event ID is a zxid, up to which all changes have been sent. A client that reconnects with `Last-Event-ID`
        receives the latest change of each key that changed since then. If that history is no longer available, the
        client receives `resync` and must reload all keys. A slow client also receives only the latest change of each
        key.

        Without `Last-Event-ID`, the stream starts with the next change, so read the keys after opening it. The server
        sends a heartbeat at least every 15 seconds. The namespace does not have to exist, and the stream stays open
        while the server has no leader.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: Last-Event-ID
          in: header
          description: "ID of the last received event, after which the stream resumes"
          schema: {type: string}
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/clusters:
    get:
      tags: [cluster]
      operationId: listOtherClusters
      x-permission: authenticated
      summary: List the clusters configured in http.otherClusters
      responses:
        "200":
          description: The name and admin UI URL of each cluster
          content:
            application/json:
              schema:
                type: object
                required: [clusters]
                properties:
                  clusters:
                    type: array
                    items:
                      type: object
                      required: [name, address]
                      properties:
                        name: {type: string}
                        address: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/clusters/{cluster}/{operation}:
    get:
      tags: [cluster]
      operationId: readOtherCluster
      x-permission: authenticated
      summary: Proxy a read to another cluster
      description: >-
        Proxies `namespaces` and its subpaths, except event streams, as well as `sign-in`, `sign-out` and `me` from
        `/api/v1/access`. The sign-in cookie is valid only for that cluster; alternatively, send one of its access
        tokens in the `Latchkey-Cluster-Token` header. Returns 401 with type `sign-in-there` if the caller is not
        authenticated in that cluster, and 502 if that cluster does not respond.
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}, description: A cluster name from `http.otherClusters`}
        - {name: operation, in: path, required: true, schema: {type: string}, description: "The path in that cluster, such as `namespaces/orders/keys`"}
      responses:
        "200": &proxied
          description: The response of the other cluster, with its status code
          content:
            "*/*": {}
        "2XX": *proxied
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: putToOtherCluster
      x-permission: authenticated
      summary: Proxy a PUT request to another cluster
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}, description: A cluster name from `http.otherClusters`}
        - {name: operation, in: path, required: true, schema: {type: string}, description: "The path in that cluster, such as `namespaces/orders/keys`"}
      requestBody:
        content:
          "*/*": {}
      responses:
        "200": *proxied
        "2XX": *proxied
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: postToOtherCluster
      x-permission: authenticated
      summary: Proxy a POST request to another cluster
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}, description: A cluster name from `http.otherClusters`}
        - {name: operation, in: path, required: true, schema: {type: string}, description: "The path in that cluster, such as `namespaces/orders/keys`"}
      requestBody:
        content:
          application/json: {}
      responses:
        "200": *proxied
        "2XX": *proxied
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: deleteAtOtherCluster
      x-permission: authenticated
      summary: Proxy a DELETE request to another cluster
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}, description: A cluster name from `http.otherClusters`}
        - {name: operation, in: path, required: true, schema: {type: string}, description: "The path in that cluster, such as `namespaces/orders/keys`"}
      responses:
        "200": *proxied
        "2XX": *proxied
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster:
    get:
      tags: [cluster]
      operationId: getCluster
      x-permission: read server
      summary: Get the leader and the state of each server. Available without a leader
      responses:
        "200":
          description: The cluster as seen by this server
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/ports:
    get:
      tags: [cluster]
      operationId: getPorts
      x-permission: none
      summary: Get the client (ZooKeeper protocol) ports of this server
      responses:
        "200":
          description: The ports, with -1 for a disabled port
          content:
            application/json:
              schema:
                type: object
                required: [client, clientTls]
                properties:
                  client: {type: integer}
                  clientTls: {type: integer, description: The TLS client port}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/timeline:
    get:
      tags: [cluster]
      operationId: getTimeline
      x-permission: authenticated
      summary: List cluster activity, newest first
      description: >-
        Includes releases, gray release events and forced lock releases while their records are retained, and server events since
        `serversSinceMs`. Only events that the caller can read are returned.
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - $ref: "#/components/parameters/After"
        - {name: until, in: query, description: "Only events up to this Unix time in milliseconds", schema: {type: integer, format: int64}}
      responses:
        "200":
          description: The events
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Timeline"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/figures:
    get:
      tags: [cluster]
      operationId: getFigures
      x-permission: read server
      summary: Get time series for the last six hours, measured by this server since it started
      responses:
        "200":
          description: One data point per step, oldest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Figures"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/members:
    get:
      tags: [cluster]
      operationId: listMembers
      x-permission: read server
      summary: List the cluster members
      parameters:
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200": &members
          description: The members as seen by this server
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Members"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: changeMembers
      x-permission: administer server
      summary: Add and remove servers atomically
      description: >-
        Returns when the change is complete; removed servers can then be shut down. A new voter must be running and
        synchronized (409 `members-not-ready`).
      parameters:
        - $ref: "#/components/parameters/MembersIfMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                add:
                  type: array
                  description: The servers to add
                  items: {$ref: "#/components/schemas/MemberWithId"}
                remove:
                  type: array
                  description: IDs of the servers to remove
                  items: {type: integer, minimum: 1, maximum: 254}
      security: [{adminKey: []}, {}]
      responses:
        "200": *members
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: replaceMembers
      x-permission: administer server
      summary: Replace the member list atomically
      parameters:
        - $ref: "#/components/parameters/MembersIfMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              required: [members]
              additionalProperties: false
              properties:
                members:
                  type: array
                  description: All servers of the new configuration
                  items: {$ref: "#/components/schemas/MemberWithId"}
      security: [{adminKey: []}, {}]
      responses:
        "200": *members
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/members/{serverId}:
    put:
      tags: [cluster]
      operationId: putMember
      x-permission: administer server
      summary: Add a server, or change its address, type or weight
      parameters:
        - $ref: "#/components/parameters/ServerId"
        - $ref: "#/components/parameters/MembersIfMatch"
      requestBody:
        required: true
        content:
          application/json:
            schema: {$ref: "#/components/schemas/Member"}
      security: [{adminKey: []}, {}]
      responses:
        "200": *members
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: removeMember
      x-permission: administer server
      summary: Remove a server
      parameters:
        - $ref: "#/components/parameters/ServerId"
        - $ref: "#/components/parameters/MembersIfMatch"
      security: [{adminKey: []}, {}]
      responses:
        "200": *members
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/leader:
    post:
      tags: [cluster]
      operationId: transferLeadership
      x-permission: administer server
      summary: Transfer leadership and wait until the new leader is serving
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                serverId: {type: integer, minimum: 1, maximum: 254, description: Defaults to the most up-to-date server}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The new leader
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Leader"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/backup:
    get:
      tags: [cluster]
      operationId: backup
      x-permission: backup server
      summary: Download a consistent backup for `latchkey restore`
      description: >-
        The backup is streamed and ends with a checksum, so truncation can be detected. `latchkey backup` verifies the
        checksum, and other clients should do the same. A server runs one backup at a time and returns 503 while
        another is in progress. The `admin` role has this permission.
      parameters:
        - name: withoutLeader
          in: query
          description: >-
            If the server has no leader, returns its local data, which may lack the latest writes. This requires the
            admin key
          schema: {type: boolean}
        - name: Latchkey-Confirm
          in: header
          description: If true, the backup counts as successful only after a POST request to this path
          schema: {type: boolean}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The backup file
          headers:
            Latchkey-Zxid:
              description: The last transaction in the backup
              schema: {type: string, pattern: "^[0-9]+$"}
            Latchkey-Confirm:
              description: Present if the server expects the confirmation
              schema: {type: string, enum: ["true"]}
            Latchkey-Leaderless:
              description: Present if the backup was taken without a leader
              schema: {type: string, enum: ["true"]}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: confirmBackup
      x-permission: backup server
      summary: Record that a backup has been verified and stored
      description: Sets `latchkey_last_backup_timestamp_seconds` to the current time.
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: The backup was recorded}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/sessions:
    get:
      tags: [cluster]
      operationId: listSessions
      x-permission: read server
      summary: List client sessions
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The sessions
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Sessions"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/sessions/{session}:
    delete:
      tags: [cluster]
      operationId: endSession
      x-permission: administer server
      summary: Expire a session immediately
      description: >-
        Its locks are lost, and are granted again after any lock-delay or minimum hold. Their holder may not have
        noticed the loss by then.
      parameters:
        - $ref: "#/components/parameters/Comment"
        - name: session
          in: path
          required: true
          description: "The session ID, as 0x followed by hexadecimal digits"
          schema: {$ref: "#/components/schemas/SessionId"}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Closed}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/memory:
    get:
      tags: [cluster]
      operationId: getMemory
      x-permission: read server
      summary: Show what uses the memory of this server
      responses:
        "200":
          description: The memory usage, in bytes. Lists contain the 100 largest entries that the caller may see
          content:
            application/json:
              schema:
                type: object
                required: [serverId, heapBytes, dataBytes, dataBytesMax, namespaceBytes, sessionScopedBytes, namespaces, znodes, scopes, accounts]
                properties:
                  serverId: {type: integer}
                  heapBytes: {type: integer, format: int64}
                  dataBytes: {type: integer, format: int64, description: All replicated data}
                  dataBytesMax: {type: integer, format: int64, description: The data limit of the cluster}
                  namespaceBytes: {type: integer, format: int64, description: The part of the data that belongs to namespaces}
                  sessionScopedBytes: {type: integer, format: int64, description: "The part of the data in sessions, locks and other ephemeral znodes"}
                  namespaces:
                    type: array
                    items:
                      type: object
                      required: [namespace, bytes, currentBytes, oldVersionBytes, deletedBytes, draftBytes, grayBytes, percentOfLimit]
                      properties:
                        namespace: {type: string}
                        bytes: {type: integer, format: int64, description: The sum of the following parts}
                        currentBytes: {type: integer, format: int64}
                        oldVersionBytes: {type: integer, format: int64}
                        deletedBytes: {type: integer, format: int64}
                        draftBytes: {type: integer, format: int64}
                        grayBytes: {type: integer, format: int64}
                        percentOfLimit: {type: integer}
                  znodes:
                    type: array
                    description: Top-level znodes with their descendants, excluding namespaces
                    items:
                      type: object
                      required: [path, bytes]
                      properties:
                        path: {type: string}
                        bytes: {type: integer, format: int64}
                  scopes:
                    type: array
                    description: The largest scopes of locks and elections
                    items:
                      type: object
                      required: [path, bytes, minHoldBytes]
                      properties:
                        path: {type: string}
                        bytes: {type: integer, format: int64}
                        minHoldBytes: {type: integer, format: int64}
                  accounts:
                    type: array
                    description: Memory that the clients of this server use in addition to the data. Each account is followed by its parts.
                    items:
                      type: object
                      required: [account, purpose, bytes, bytesMax, rejections]
                      properties:
                        account: {type: string}
                        purpose: {type: string}
                        bytes: {type: integer, format: int64}
                        bytesMax: {type: integer, format: int64}
                        rejections: {type: integer, format: int64, description: Requests rejected and connections closed since the server started}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/memory/free:
    post:
      tags: [cluster]
      operationId: freeMemory
      x-permission: administer NS/
      summary: Permanently purge deleted keys, and optionally old versions
      description: >-
        Purged keys and versions cannot be restored. Current values, drafts and gray releases are not changed. The purge can span
        several transactions; if it is interrupted, send the request again. It requires permission to administer the namespace,
        or all namespaces.
      security: [{adminKey: []}, {}]
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                namespace: {type: string, description: "Default: all namespaces"}
                oldVersions: {type: boolean, default: false, description: Also purge old versions of existing keys and old release records}
                dryRun: {type: boolean, default: false, description: Only report what would be freed}
      responses:
        "200":
          description: The purge is complete
          content:
            application/json:
              schema:
                type: object
                required: [dryRun, freedBytes, deletedBytes, oldVersionBytes, dataBytes, dataBytesMax]
                properties:
                  dryRun: {type: boolean}
                  freedBytes: {type: integer, format: int64}
                  deletedBytes: {type: integer, format: int64, description: Memory of deleted keys before the purge}
                  oldVersionBytes: {type: integer, format: int64, description: Memory of old versions before the purge}
                  dataBytes: {type: integer, format: int64, description: All replicated data after the purge}
                  dataBytesMax: {type: integer, format: int64}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/services:
    get:
      tags: [cluster]
      operationId: listServices
      x-permission: authenticated
      summary: List registered services and their instances
      description: >-
        Reads the registrations of Curator service discovery (including Spring Cloud Zookeeper), Dubbo and Latchkey
        groups. Only znodes that the caller may read are included.
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: name
          in: query
          description: Return only the services with exactly this name
          schema: {type: string}
        - name: q
          in: query
          description: Return only the services whose name contains all of these words, ignoring case
          schema: {type: string}
        - name: limit
          in: query
          description: Maximum number of services
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - name: instances
          in: query
          description: Maximum number of instances per service. Fewer are returned once the response reaches about 2 MB
          schema: {type: integer, minimum: 0, maximum: 1000, default: 100}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The services, sorted by name
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Services"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks:
    get:
      tags: [cluster]
      operationId: listLocks
      x-permission: "read lock:"
      summary: List locks, semaphores and elections with their holders and waiters
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: path
          in: query
          description: Return only the lock, semaphore or Curator LeaderLatch at this path. If the list is empty, see `layout`
          schema: {type: string}
        - name: token
          in: query
          description: Return only locks with a holder or waiter that has this fencing token. Cannot be combined with `path`
          schema: {$ref: "#/components/schemas/FencingTokenInput"}
        - name: order
          in: query
          description: Sort by name, or by queue length or hold time in descending order
          schema: {type: string, enum: [name, waiting, held], default: name}
        - name: limit
          in: query
          description: Maximum number of locks. The product of limit and places must not exceed 100000
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - name: places
          in: query
          description: Maximum number of holders and of waiters per lock
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The locks
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Locks"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/history:
    get:
      tags: [cluster]
      operationId: listLockHistory
      x-permission: "read lock:"
      summary: List past and current lock holds and election terms
      description: >-
        Returns the holds that overlap the period, highest fencing token first. Each server records its own history.
        If `gaps` is not empty, holds may be missing; send the same request to another server.
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: path
          in: query
          description: "Path of the lock or election, such as `/locks/orders/42` or `/elections/scheduler`. Default: all that the caller may read"
          schema: {type: string}
        - name: fromMs
          in: query
          description: Start of the period in Unix milliseconds, inclusive
          schema: {type: integer, format: int64}
        - name: toMs
          in: query
          description: End of the period in Unix milliseconds, inclusive
          schema: {type: integer, format: int64}
        - name: lost
          in: query
          description: Return only holds that were lost or whose outcome is unknown
          schema: {type: boolean, default: false}
        - name: before
          in: query
          description: The `next` value of the previous page, from any server
          schema: {type: string}
        - name: limit
          in: query
          description: Maximum number of holds
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        "200":
          description: The holds
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LockHistory"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/deadlocks:
    get:
      tags: [cluster]
      operationId: listDeadlocks
      x-permission: "read lock:"
      summary: List certain and possible deadlocks
      responses:
        "200":
          description: The deadlocks
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Deadlocks"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/events:
    get:
      tags: [cluster]
      operationId: streamDeadlocks
      x-permission: "read lock:"
      summary: Stream lock and deadlock changes
      description: >-
        Server-sent events with JSON data. A `deadlocks` event carries a `DeadlocksEvent` with all current deadlocks;
        it is sent immediately and after each change. A `locks` event carries a `LocksEvent`; it is sent immediately
        and up to four times per second when a lock is requested, granted or released. Read the locks from
        `/api/v1/locks`. If the caller loses read permission, the stream ends with a `refused` event that carries a
        `Problem`. The server sends a heartbeat at least every 15 seconds.
      responses:
        "200":
          description: The stream
          content:
            text/event-stream:
              schema: {type: string}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/forced-releases:
    get:
      tags: [cluster]
      operationId: listForcedReleases
      x-permission: "read lock:"
      summary: List the last 1000 forced releases, newest first
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          description: Maximum number of results
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        "200":
          description: The forced releases
          content:
            application/json:
              schema:
                type: object
                required: [forcedReleases]
                properties:
                  forcedReleases:
                    type: array
                    items: {$ref: "#/components/schemas/ForcedRelease"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: forceRelease
      x-permission: "administer lock:NAME"
      summary: Force-release a lock, or remove a waiter from its queue
      description: >-
        Ends one hold or wait. A waiter can acquire the lock immediately, while the previous holder keeps working until
        it is notified. An entry with `closesSession` is removed by closing its session, which also requires the
        `administer` permission on the server or on all ephemeral znodes of the session.
      parameters:
        - $ref: "#/components/parameters/RequiredAuthor"
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [path, entry, token, reason]
              properties:
                path: {type: string, description: "Znode path of the lock, as listed by `GET /api/v1/locks`"}
                entry: {type: string, description: Name of the queue entry to remove}
                token: {$ref: "#/components/schemas/FencingTokenInput"}
                reason: {type: string, minLength: 1, maxLength: 500, description: Reason to record for the forced release}
                waiterOnly: {type: boolean, default: false, description: "Fail with 409 if the entry holds the lock, for example because it acquired the lock after it was listed"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: Released
          content:
            application/json:
              schema:
                allOf:
                  - $ref: "#/components/schemas/ForcedRelease"
                  - type: object
                    required: [sessionClosed, otherHolders]
                    properties:
                      sessionClosed: {type: boolean, description: "True if the entry's session was closed, with all of its locks and ephemeral znodes"}
                      otherHolders: {type: integer, description: "Number of other holders that held the lock before, and still hold it"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/clear:
    post:
      tags: [cluster]
      operationId: clearLocks
      x-permission: "administer lock:NAME"
      summary: End the minimum holds under a prefix
      description: Skips holders, waiters and running lock-delays. Not atomic; repeat the request while `more` is true.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [prefix, reason]
              properties:
                prefix: {type: string, minLength: 1, maxLength: 600, description: "Scope or lock name; a final `*` matches the rest of a segment"}
                reason: {type: string, minLength: 1, maxLength: 500, description: Reason for the audit log}
                withData: {type: boolean, default: false, description: "Also delete counters, latches, barriers and semaphore limits"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The deleted minimum holds and znodes
          content:
            application/json:
              schema:
                type: object
                required: [minHolds, znodes, more]
                properties:
                  minHolds: {type: integer}
                  znodes: {type: integer}
                  more: {type: boolean}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/leases:
    post:
      tags: [locks]
      operationId: openLease
      x-permission: lock NAME
      summary: Create a lease for holding locks
      description: >-
        A lease is a session that expires unless it is renewed within ttlMs. Treat the lease ID as a secret. Any server
        accepts it, but only from the user or access token that created the lease.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ttlMs]
              properties:
                ttlMs: {type: integer, description: "Must be within the server's session timeout range, by default 4000 to 40000"}
      x-example:
        url: /api/v1/leases
        headers: {Content-Type: application/json}
        body: |-
          {"ttlMs": 30000}
        status: 201
        response: |-
          {"lease": "AdbD_oZG4EEv0w_MXg6k6TPBq8VLUER3", "session": "0x1d6c3fe8646e041", "ttlMs": 30000}
      responses:
        "201":
          description: Created
          content:
            application/json:
              schema: {$ref: "#/components/schemas/NewLease"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/leases/{lease}:
    get:
      tags: [locks]
      operationId: getLease
      x-permission: authenticated
      summary: List the locks that a lease holds or is waiting for
      description: This request does not renew the lease.
      parameters:
        - $ref: "#/components/parameters/Lease"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The lease
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Lease"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [locks]
      operationId: endLease
      x-permission: authenticated
      summary: Revoke a lease and release all its locks
      description: If the lease's credential has been revoked, the lease ID is sufficient and any credential is ignored.
      parameters:
        - $ref: "#/components/parameters/Lease"
        - name: Latchkey-Cancel-Min-Hold
          in: header
          description: Also end the minimum holds of the locks that the lease holds, because their work never started. Ignored after a revocation
          schema: {type: boolean, default: false}
      x-example:
        url: /api/v1/leases/AdbD_oZG4EEv0w_MXg6k6TPBq8VLUER3
        status: 204
      responses:
        "204":
          description: Revoked
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/leases/{lease}/keep-alive:
    put:
      tags: [locks]
      operationId: keepLeaseAlive
      x-permission: authenticated
      summary: Renew a lease for another ttlMs
      description: >-
        Measure the TTL from the time you sent the request. Check that the response still lists your locks, because an
        operator may have force-released one.
      parameters:
        - $ref: "#/components/parameters/Lease"
      x-example:
        url: /api/v1/leases/AdbD_oZG4EEv0w_MXg6k6TPBq8VLUER3/keep-alive
        status: 200
        response: |-
          {"session": "0x1d6c3fe8646e041", "ttlMs": 30000, "locks": [{"name": "orders/42",
           "token": "4294967309", "granted": true}]}
      responses:
        "200":
          description: The lease was renewed
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Lease"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/acquire/{lock}:
    post:
      tags: [locks]
      operationId: acquireLock
      x-permission: lock NAME
      summary: Acquire a lock, optionally waiting for it
      description: >-
        Retrying with the same attempt is idempotent. By default, the lease is renewed while the request waits, and the
        queue entry is retained for 5 s after a disconnect, so a retry on any server keeps its position.
      parameters:
        - $ref: "#/components/parameters/Lock"
        - $ref: "#/components/parameters/ManagedLease"
      requestBody: {$ref: "#/components/requestBodies/Acquire"}
      x-example:
        url: /api/v1/locks/acquire/orders/42
        headers: {Content-Type: application/json}
        body: |-
          {"lease": "AdbD_oZG4EEv0w_MXg6k6TPBq8VLUER3", "waitMs": 5000}
        status: 200
        response: |-
          {"name": "orders/42", "path": "/locks/orders/42", "mode": "MUTEX",
           "session": "0x1d6c3fe8646e041", "token": "4294967309", "sinceMs": 1798362861442,
           "ttlMs": 30000}
      responses:
        "200": &acquired
          description: The lock was acquired
          content:
            application/json:
              schema: {$ref: "#/components/schemas/LockHold"}
        "409": {$ref: "#/components/responses/Held"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/release/{lock}:
    post:
      tags: [locks]
      operationId: releaseLock
      x-permission: authenticated
      summary: Release a lock
      description: Releases the lock only if this lease holds it with this fencing token. Idempotent.
      parameters:
        - $ref: "#/components/parameters/Lock"
      requestBody: {$ref: "#/components/requestBodies/Release"}
      x-example:
        url: /api/v1/locks/release/orders/42
        headers: {Content-Type: application/json}
        body: |-
          {"lease": "AdbD_oZG4EEv0w_MXg6k6TPBq8VLUER3", "token": "4294967309"}
        status: 200
        response: |-
          {"released": true}
      responses:
        "200": &lockReleased
          description: The lease no longer holds the lock
          content:
            application/json:
              schema:
                type: object
                required: [released]
                properties:
                  released: {type: boolean, description: False if the lock had already been released or lost}
        "409": {$ref: "#/components/responses/WrongToken"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/acquire:
    post:
      tags: [locks]
      operationId: acquireLockByQuery
      x-permission: lock NAME
      summary: Same as `acquire/{lock}`, with `lock` as a query parameter
      parameters:
        - $ref: "#/components/parameters/LockInQuery"
        - $ref: "#/components/parameters/ManagedLease"
      requestBody: {$ref: "#/components/requestBodies/Acquire"}
      responses:
        "200": *acquired
        "409": {$ref: "#/components/responses/Held"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/release:
    post:
      tags: [locks]
      operationId: releaseLockByQuery
      x-permission: authenticated
      summary: Same as `release/{lock}`, with `lock` as a query parameter
      parameters:
        - $ref: "#/components/parameters/LockInQuery"
      requestBody: {$ref: "#/components/requestBodies/Release"}
      responses:
        "200": *lockReleased
        "409": {$ref: "#/components/responses/WrongToken"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/elections/campaign/{election}:
    post:
      tags: [locks]
      operationId: campaign
      x-permission: "lock election:NAME"
      summary: Campaign for leadership, optionally waiting to be elected
      description: >-
        Works like acquiring a lock. The holder is the leader, and the fencing token is its epoch.
      parameters:
        - $ref: "#/components/parameters/Election"
        - $ref: "#/components/parameters/ManagedLease"
      requestBody: {$ref: "#/components/requestBodies/Acquire"}
      responses:
        "200": *acquired
        "409": {$ref: "#/components/responses/Held"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/elections/resign/{election}:
    post:
      tags: [locks]
      operationId: resign
      x-permission: authenticated
      summary: Resign leadership or leave the election
      description: Works like releasing a lock.
      parameters:
        - $ref: "#/components/parameters/Election"
      requestBody: {$ref: "#/components/requestBodies/Release"}
      responses:
        "200": *lockReleased
        "409": {$ref: "#/components/responses/WrongToken"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/elections/campaign:
    post:
      tags: [locks]
      operationId: campaignByQuery
      x-permission: "lock election:NAME"
      summary: Same as `campaign/{election}`, with `election` as a query parameter
      parameters:
        - $ref: "#/components/parameters/ElectionInQuery"
        - $ref: "#/components/parameters/ManagedLease"
      requestBody: {$ref: "#/components/requestBodies/Acquire"}
      responses:
        "200": *acquired
        "409": {$ref: "#/components/responses/Held"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/elections/resign:
    post:
      tags: [locks]
      operationId: resignByQuery
      x-permission: authenticated
      summary: Same as `resign/{election}`, with `election` as a query parameter
      parameters:
        - $ref: "#/components/parameters/ElectionInQuery"
      requestBody: {$ref: "#/components/requestBodies/Release"}
      responses:
        "200": *lockReleased
        "409": {$ref: "#/components/responses/WrongToken"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/tree:
    get:
      tags: [cluster]
      operationId: getZnode
      x-permission: authenticated
      summary: Get a znode
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: path
          in: query
          description: Znode path
          schema: {type: string, default: "/"}
        - name: limit
          in: query
          description: Maximum number of children
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - $ref: "#/components/parameters/After"
      responses:
        "200":
          description: The znode, with a page of its children in lexicographic order
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Znode"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: writeZnode
      x-permission: "write path:/app"
      summary: Create a znode or replace its data
      parameters:
        - &znodePath
          name: path
          in: query
          required: true
          description: Znode path
          schema: {type: string}
        - name: version
          in: query
          description: Expected data version. If omitted, the znode must not exist
          schema: {type: integer, minimum: 0}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      security: [{adminKey: []}, {}]
      responses:
        "204":
          description: Done
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: deleteZnode
      x-permission: "write path:/app"
      summary: Delete a znode
      parameters:
        - *znodePath
        - name: version
          in: query
          description: Expected data version, which prevents deleting a concurrent update
          schema: {type: integer, minimum: 0}
        - name: all
          in: query
          description: Delete recursively, up to 10000 znodes
          schema: {type: string, enum: ["true", "false"]}
      security: [{adminKey: []}, {}]
      responses:
        "204":
          description: Deleted
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/tree/copy:
    post:
      tags: [cluster]
      operationId: copyZnode
      x-permission: "write path:/app"
      summary: Copy a subtree atomically, with data and ACLs. Ephemeral znodes are skipped
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [from, to]
              properties:
                from: {type: string, description: Path of the subtree to copy}
                to: {type: string, description: "Destination path. It must not exist, but its parent must"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: Done
          headers:
            Latchkey-Ended-Rollouts: {$ref: "#/components/headers/EndedRollouts"}
          content:
            application/json:
              schema:
                type: object
                required: [copied]
                properties:
                  copied: {type: integer, description: Number of znodes created}
                  endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/tree/watches:
    get:
      tags: [cluster]
      operationId: listWatches
      x-permission: read server
      summary: List the sessions that watch a znode on this server
      parameters:
        - name: path
          in: query
          description: Znode path
          schema: {type: string, default: "/"}
      responses:
        "200":
          description: The sessions
          content:
            application/json:
              schema:
                type: object
                required: [path, complete, sessions]
                properties:
                  path: {type: string}
                  complete: {type: boolean, description: False if there are too many watches to inspect all of them}
                  sessions: {type: array, items: {$ref: "#/components/schemas/SessionId"}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/me:
    get:
      tags: [access]
      operationId: whoAmI
      x-permission: none
      summary: Get the caller's identity and whether authentication is required
      responses:
        "200":
          description: The identity
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Identity"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/me/password:
    put:
      tags: [access]
      operationId: changePassword
      x-permission: authenticated
      summary: Change the caller's password, which ends the user's existing sign-ins. Application tokens stay valid
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [old, new]
              properties:
                old: {type: string, description: The current password}
                new: {$ref: "#/components/schemas/Password"}
      responses:
        "204": {description: Changed}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/sign-in:
    post:
      tags: [access]
      operationId: signIn
      x-permission: none
      summary: Sign in from a browser
      description: >-
        API clients do not need a cookie. They send an access token (`Authorization: Bearer`) or a user name and
        password (`Basic`) with each request.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [user, password]
              properties:
                user: {type: string, description: The user name}
                password: {type: string, description: The user's password}
      responses:
        "200":
          description: Signed in. The session cookie is valid for at most 12 hours
          content:
            application/json:
              schema: {type: object, required: [name], properties: {name: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/sign-out:
    post:
      tags: [access]
      operationId: signOut
      x-permission: none
      summary: Sign out
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
      responses:
        "204": {description: Signed out}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/provider:
    get:
      tags: [access]
      operationId: beginProviderSignIn
      x-permission: none
      summary: Start single sign-on with the OpenID Connect provider
      responses:
        "302": {description: Redirect to the identity provider}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/callback:
    get:
      tags: [access]
      operationId: endProviderSignIn
      x-permission: none
      summary: OpenID Connect redirect URI
      parameters:
        - {name: code, in: query, schema: {type: string}, description: Authorization code from the identity provider}
        - {name: state, in: query, schema: {type: string}, description: The value that the server sent to the identity provider when the sign-in started}
        - {name: error, in: query, schema: {type: string}, description: "Error code, if the identity provider rejected the sign-in"}
        - {name: error_description, in: query, schema: {type: string}, description: The identity provider's description of the error}
        - {name: error_uri, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: session_state, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: iss, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: scope, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: authuser, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: prompt, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
        - {name: hd, in: query, schema: {type: string}, description: "Sent by some identity providers, and ignored"}
      responses:
        "200":
          description: Signed in. The page redirects to the admin UI
          content:
            text/html: {}
        default:
          description: An error, as a page if the request accepts `text/html`
          content:
            application/problem+json:
              schema: {$ref: "#/components/schemas/Problem"}
            text/html: {}
  /api/v1/access/users:
    get:
      tags: [access]
      operationId: listUsers
      x-permission: administer server
      summary: List users
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The users
          content:
            application/json:
              schema: {type: object, required: [users], properties: {users: {type: array, items: {$ref: "#/components/schemas/User"}}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/users/{user}:
    put:
      tags: [access]
      operationId: putUser
      x-permission: administer server
      summary: Create or update a user
      description: >-
        Omitted fields are unchanged. The first user is an administrator, and creating it enables authentication.
        Changing the password or disabling the user ends all of the user's sign-ins; `tokens` in the response lists
        the application tokens that stay valid. The roles and passwords of SSO users cannot be changed here.
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}, description: The user name}
        - {name: withTokens, in: query, description: Also revoke the application tokens that the user created, schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                password: {$ref: "#/components/schemas/Password"}
                roles: {type: array, items: {type: string}, description: "Names of the user's roles, which replace the current ones"}
                disabled: {type: boolean, default: false, description: Prevent the user from authenticating}
                sasl: {type: boolean, default: false, description: Allow ZooKeeper clients to authenticate as this user with SASL DIGEST-MD5. Requires a new password. The default applies only to a new user}
                samePersonAs: {type: [string, "null"], description: "Another account of the same person, or the user's own name to link no account. If null, accounts are matched by name"}
                version: {$ref: "#/components/schemas/SeenVersion"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The updated user
          content:
            application/json:
              schema: {$ref: "#/components/schemas/User"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [access]
      operationId: removeUser
      x-permission: administer server
      summary: Delete a user
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}, description: The user name}
        - name: withTokens
          in: query
          description: Whether to revoke the application tokens that the user created. If there are any, omitting it fails with 409
          schema: {type: boolean}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Deleted}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/users/{user}/sign-out:
    post:
      tags: [access]
      operationId: signOutUser
      x-permission: administer server
      summary: Sign out a user and all linked accounts everywhere
      description: >-
        Browser sessions, personal tokens, and client sessions with their locks end immediately. The user can sign in
        again with a password or SSO unless `disable` is true.
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}, description: The user name}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                disable: {type: boolean, default: false, description: Also disable the accounts}
                withTokens:
                  type: boolean
                  description: Whether to revoke the application tokens that these accounts created. If there are any and `disable` is true, omitting it fails with 409
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The updated accounts
          content:
            application/json:
              schema: {type: object, required: [users], properties: {users: {type: array, items: {$ref: "#/components/schemas/User"}}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/roles:
    get:
      tags: [access]
      operationId: listRoles
      x-permission: authenticated
      summary: List roles and their rules
      description: >-
        Administrators see all roles. Other users see the built-in roles, their own roles, and roles whose rules cover
        only resources that they can read.
      responses:
        "200":
          description: The roles
          content:
            application/json:
              schema: {type: object, required: [roles], properties: {roles: {type: array, items: {$ref: "#/components/schemas/AccessRole"}}}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/roles/{role}:
    put:
      tags: [access]
      operationId: putRole
      x-permission: administer server
      summary: Create a role or replace its rules
      parameters:
        - {name: role, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}, description: The role name}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [rules]
              properties:
                rules: {type: array, items: {$ref: "#/components/schemas/Rule"}, description: "All rules of the role, such as `read orders/`"}
                version: {$ref: "#/components/schemas/SeenVersion"}
      security: [{adminKey: []}, {}]
      x-example:
        url: /api/v1/access/roles/orders-service
        headers: {Content-Type: application/json}
        body: |-
          {"rules": ["read orders/", "lock orders/"]}
        status: 200
        response: |-
          {"name": "orders-service", "builtIn": false, "rules": ["read config:orders",
           "lock lock:orders"], "version": 1}
      responses:
        "200":
          description: The updated role
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AccessRole"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [access]
      operationId: removeRole
      x-permission: administer server
      summary: Delete an unassigned role
      description: >-
        Deleting the role `anonymous` removes its rules, so that clients without credentials are denied on the client
        port.
      parameters:
        - {name: role, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}, description: The role name}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Deleted}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens:
    get:
      tags: [access]
      operationId: listTokens
      x-permission: authenticated
      summary: List the caller's access tokens, or all tokens for administrators
      description: With filter parameters, returns only valid tokens that match at least one filter.
      parameters:
        - {name: neverExpires, in: query, description: Match tokens that never expire, schema: {type: boolean, default: false}}
        - {name: unusedDays, in: query, description: Match tokens that have been unused for this many days, schema: {type: integer, minimum: 1, maximum: 3650}}
        - {name: orphaned, in: query, description: "Match tokens whose creator was deleted or disabled, or has not signed in with SSO for 90 days", schema: {type: boolean, default: false}}
      responses:
        "200":
          description: The tokens, without their secrets
          content:
            application/json:
              schema: {type: object, required: [tokens], properties: {tokens: {type: array, items: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [access]
      operationId: makeToken
      x-permission: authenticated
      summary: Create an access token
      description: >-
        A token cannot have more permissions than its creator. A token created with an application token cannot
        outlive it; a longer lifetime returns 409 with `longestMs`. Each user can have up to 1000 valid application
        tokens and 100 personal tokens; beyond 100, the oldest personal token is revoked.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name]
              properties:
                name: {$ref: "#/components/schemas/AccessName"}
                roles: {type: array, items: {type: string}, description: Names of the roles that the token grants}
                personal: {type: boolean, default: false, description: "Create a personal token, which authenticates as its creator with the creator's current roles. Use instead of `roles`"}
                apollo: {type: boolean, default: false, description: "Return an Apollo access key secret in `token`, with which Apollo clients sign the requests of application `name`. It can only read configuration"}
                expiresInMs: {type: integer, format: int64, minimum: 0, description: "Lifetime of the token. If omitted or 0, the default applies (`http.tokenDays`), limited by the lifetime of the creating token. `expiresMs` in the response is the resulting expiry time"}
                neverExpires: {type: boolean, default: false, description: Create a token that is valid until revoked. Use instead of `expiresInMs`. Rejected if `http.tokenDaysMax` is set}
      x-example:
        url: /api/v1/access/tokens
        headers: {Content-Type: application/json}
        body: |-
          {"name": "orders", "roles": ["orders-service"]}
        status: 201
        response: |-
          {"id": "gjfmikpd", "name": "orders", "roles": ["orders-service"], "expiresMs": 1829898861583,
           "token": "lk_gjfmikpd_..."}
      responses:
        "201":
          description: Created. The secret is returned only in this response, in `token`
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Token"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens/{token}:
    delete:
      tags: [access]
      operationId: revokeToken
      x-permission: authenticated
      summary: Revoke a token and the tokens that end with it, immediately on all servers
      description: Application tokens do not end with a login (a personal token). Its `createdTokens` in the token list names them.
      parameters:
        - {name: withTokens, in: query, description: "For a login, also revoke its `createdTokens`", schema: {type: boolean, default: false}}
        - {name: token, in: path, required: true, description: "The token ID, not the secret", schema: {type: string}}
      responses:
        "204": {description: Revoked}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens/{token}/rotate:
    post:
      tags: [access]
      operationId: rotateToken
      x-permission: authenticated
      summary: Give a token a new secret and expiry under the same ID
      description: >-
        The caller must be the token's creator or an administrator, and must be allowed to create such a token. A token
        cannot rotate itself or a token that it ends with. An expired token can be rotated while it is listed. If the
        response is lost, repeat the request. A lease and its waiting lock requests outlast the overlap once it has been
        renewed with the new secret. Other requests that are still open then fail with 401, and can be repeated with the
        new secret.
      parameters:
        - {name: token, in: path, required: true, description: "The token ID, not the secret", schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                overlapMs: {type: integer, format: int64, minimum: 0, default: 86400000, description: "How long the previous secrets stay valid, but never beyond their current expiry. 0 invalidates them immediately"}
                expiresInMs: {type: integer, format: int64, minimum: 0, description: "Lifetime from now. If omitted or 0, the token's previous lifetime applies. The limits for creating a token apply"}
                neverExpires: {type: boolean, default: false, description: Keep the token valid until it is revoked. Use instead of `expiresInMs`}
      responses:
        "200":
          description: Rotated. The new secret is returned only in this response, in `token`
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Token"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens/{token}/overlap:
    delete:
      tags: [access]
      operationId: endTokenOverlap
      x-permission: authenticated
      summary: Invalidate a token's previous secrets, immediately on all servers
      description: Revokes the sessions and leases that have not presented the current secret. The caller must be the token's creator or an administrator.
      parameters:
        - {name: token, in: path, required: true, description: "The token ID, not the secret", schema: {type: string}}
      responses:
        "204": {description: Only the current secret is valid}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/explain:
    get:
      tags: [access]
      operationId: explainAccess
      x-permission: authenticated
      summary: Check a permission and report the deciding rule
      parameters:
        - {name: who, in: query, description: "A user name or token ID. Defaults to the caller. The caller's own reads also consider the ACLs of keys", schema: {type: string}}
        - {name: verb, in: query, required: true, schema: {type: string, enum: [read, write, lock, administer, backup]}, description: The action to check}
        - {name: target, in: query, required: true, description: "For example `orders/pool.max`, `lock:orders/17`, `election:scheduler`, `path:/app` or `server`", schema: {type: string}}
      responses:
        "200":
          description: The decision
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Decision"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/audit:
    get:
      tags: [access]
      operationId: listAuditRecords
      x-permission: administer server
      summary: Query the audit log, newest first
      parameters:
        - {name: since, in: query, description: Unix time in milliseconds, schema: {type: integer, format: int64}}
        - {name: until, in: query, description: Unix time in milliseconds, schema: {type: integer, format: int64}}
        - {name: who, in: query, schema: {type: string}, description: "Only actions of this identity, as recorded in `who`, or of the tokens with this name"}
        - {name: action, in: query, description: "The action as recorded, such as `delete`", schema: {type: string}}
        - {name: key, in: query, description: "A namespace or key such as `orders/pool.max`. Includes its child keys, approvals, settings and gray releases", schema: {type: string}}
        - {name: target, in: query, description: "The target as recorded, such as `config:orders/pool.max`", schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 10000, default: 100}, description: Maximum number of results}
        - {name: before, in: query, description: Only records with a lower `number`, schema: {type: string}}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The records
          content:
            application/json:
              schema:
                type: object
                required: [records]
                properties:
                  records: {type: array, items: {$ref: "#/components/schemas/AuditRecord"}}
                  next: {type: string, description: The `before` value for the next page. Absent on the last page}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks:
    get:
      tags: [webhooks]
      operationId: listWebhooks
      x-permission: admin
      summary: List webhooks and their delivery status
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The webhooks, without their secrets
          content:
            application/json:
              schema: {type: object, required: [webhooks], properties: {webhooks: {type: array, items: {$ref: "#/components/schemas/Webhook"}}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [webhooks]
      operationId: addWebhook
      x-permission: admin
      summary: Add a webhook
      description: Returns 409 if the name is in use, or the cluster has 20 webhooks.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [name, url]
              properties:
                name: {type: string, description: "1 to 64 letters, digits, dots, underscores or hyphens"}
                url: {type: string, description: The HTTP or HTTPS URL of the receiver}
                events: {type: array, items: {type: string}, description: "Event types such as `release.published`, or categories such as `release`. Defaults to outcomes, pauses and review requests for chat formats, otherwise to all"}
                format: {type: string, enum: [standard, slack, teams, dingtalk, feishu, github], description: "The request format. Defaults to `standard`. Mattermost and Google Chat accept `slack`"}
                authorization: {type: string, description: "The value of the `Authorization` header, such as `Bearer TOKEN`. Required for `github`, and never returned"}
                serviceSecret: {type: string, description: The signing secret of a DingTalk or Feishu bot. Never returned}
                namespaces: {type: array, items: {type: string}, description: Namespace names. Defaults to all}
      security: [{adminKey: []}, {}]
      responses:
        "201":
          description: Created. The signing secret is returned only in this response, in `secret`
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Webhook"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks/{webhook}:
    delete:
      tags: [webhooks]
      operationId: removeWebhook
      x-permission: admin
      summary: Remove a webhook and discard its pending events
      parameters:
        - {name: webhook, in: path, required: true, description: The webhook name, schema: {type: string}}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Removed}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/webhooks/{webhook}/test:
    post:
      tags: [webhooks]
      operationId: testWebhook
      x-permission: admin
      summary: Send a test event
      description: The server that handles this request sends one `webhook.test` event and waits up to 10 s for the receiver.
      parameters:
        - {name: webhook, in: path, required: true, description: The webhook name, schema: {type: string}}
      requestBody:
        required: true
        content:
          application/json:
            schema: {type: object, additionalProperties: false}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The result of the attempt
          content:
            application/json:
              schema:
                type: object
                required: [delivered, status, error]
                properties:
                  delivered: {type: boolean, description: Whether the receiver returned a 2xx status and reported no error in the body}
                  status: {type: [integer, "null"], description: "The receiver's status, or null if it did not respond"}
                  error: {type: [string, "null"]}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /livez:
    get:
      tags: [health]
      operationId: getLive
      x-permission: none
      summary: Liveness probe
      responses:
        "200":
          description: The process is alive
          content:
            application/json:
              schema:
                type: object
                required: [live]
                properties:
                  live: {type: boolean}
        default: {$ref: "#/components/responses/Problem"}
  /readyz:
    get:
      tags: [health]
      operationId: getReady
      x-permission: none
      summary: Readiness probe
      parameters:
        - $ref: "#/components/parameters/Verbose"
      x-example:
        url: /readyz
        status: 200
        response: |-
          {"ready": true}
      responses:
        "200": &ready
          description: Ready (200) or not (503)
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Ready"}
        "503": *ready
        default: {$ref: "#/components/responses/Problem"}
  /healthz:
    get:
      tags: [health]
      operationId: getHealth
      x-permission: none
      summary: Alias of /readyz
      parameters:
        - $ref: "#/components/parameters/Verbose"
      responses:
        "200": *ready
        "503": *ready
        default: {$ref: "#/components/responses/Problem"}
  /metrics:
    get:
      tags: [health]
      operationId: getMetrics
      x-permission: read server
      summary: Get Prometheus metrics for this server and all locks
      responses:
        "200":
          description: Prometheus text format
          content:
            text/plain: {}
        default: {$ref: "#/components/responses/Problem"}
  /commands:
    get:
      tags: [health]
      operationId: listCommands
      x-permission: read server
      summary: List the ZooKeeper AdminServer commands
      responses:
        "200":
          description: An HTML list of links
          content:
            text/html: {}
        default: {$ref: "#/components/responses/Problem"}
  /commands/{command}:
    get:
      tags: [health]
      operationId: runCommand
      x-permission: administer server
      summary: Run a ZooKeeper AdminServer command
      description: >-
        If the command is unknown or the server is not serving, the response has status 200 and an `error` field.
      parameters:
        - name: command
          in: path
          required: true
          description: "The command name, such as `monitor`"
          schema: {type: string}
          example: monitor
        - name: traceMask
          in: query
          description: For `set_trace_mask`
          schema: {type: integer, format: int64}
      responses:
        "200":
          description: The result, whose fields depend on the command
          content:
            application/json:
              schema:
                type: object
                required: [command, error]
                additionalProperties: true
                properties:
                  command: {type: string}
                  error: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /openapi.yaml:
    get:
      tags: [health]
      operationId: getOpenApi
      x-permission: none
      summary: Get this document
      responses:
        "200":
          description: OpenAPI 3.1
          content:
            application/yaml: {}
        default: {$ref: "#/components/responses/Problem"}
components:
  securitySchemes:
    adminKey:
      type: http
      scheme: bearer
      description: >-
        The key in `http.adminKeyFile`, or by default in `admin.key` in the server's data directory. With
        `http.adminKeyRequired: false`, these operations do not require the key
  parameters:
    After:
      name: after
      in: query
      description: The `next` value of the previous page
      schema: {type: string}
    Window:
      name: window
      in: query
      required: true
      description: A random ID that stays constant while the editor window is open
      schema: {type: string, pattern: "^[0-9a-f]{16}$"}
    Namespace:
      name: namespace
      in: path
      required: true
      description: The namespace name
      schema: {type: string}
    Key:
      name: key
      in: path
      required: true
      description: One or more segments. Send the slashes between them literally or as %2F
      schema: {type: string}
    Lease:
      name: lease
      in: path
      required: true
      description: The lease ID returned by POST /api/v1/leases
      schema: {type: string}
    Lock:
      name: lock
      in: path
      required: true
      description: >-
        One or more segments. Send the slashes between them literally or as %2F. At most 512 characters and 32
        segments
      schema: {type: string}
    Election:
      name: election
      in: path
      required: true
      description: Same format as a lock name
      schema: {type: string}
    ElectionInQuery:
      name: election
      in: query
      required: true
      description: Same format as a lock name
      schema: {type: string}
    KeyInQuery:
      name: key
      in: query
      required: true
      description: One or more segments separated by slashes
      schema: {type: string}
    LockInQuery:
      name: lock
      in: query
      required: true
      description: One or more segments separated by slashes. At most 512 characters and 32 segments
      schema: {type: string}
    At:
      name: at
      in: query
      description: >-
        Read as of a release number, a zxid, or a time such as 2026-11-27T18:30:00Z. Returns 410 if that point is
        outside the retained history
      schema: {type: string}
    Release:
      name: release
      in: path
      required: true
      description: The release number
      schema: {type: integer, minimum: 1}
    RolloutNumber:
      name: number
      in: path
      required: true
      description: The number of the rollout
      schema: {type: integer, minimum: 1}
    GrayNumber:
      name: number
      in: path
      required: true
      description: The number of the gray release
      schema: {type: integer, minimum: 1}
    Raw:
      name: raw
      in: query
      allowEmptyValue: true
      description: Return the raw value instead of JSON. Equivalent to Accept text/plain
      schema: {type: string}
    KnownVersions:
      name: If-None-Match
      in: header
      description: Quoted versions. The response is 304 if the current version is one of them
      schema: {type: string}
    Version:
      name: version
      in: query
      description: Return only this version, with its value
      schema: {type: integer, minimum: 1}
    Consistency:
      name: consistency
      in: query
      description: >-
        `linearizable` reflects every write that was committed before the request. `local` saves the round trip to the
        leader, and can be stale
      schema: {type: string, enum: [local, linearizable], default: linearizable}
    KnownRevision:
      name: known
      in: query
      description: The `revision` of the previous response. With `waitMs`, the request waits until the status changes
      schema: {type: string}
    RevisionWait:
      name: waitMs
      in: query
      description: "Maximum wait for a change, in milliseconds"
      schema: {type: integer, minimum: 0, maximum: 60000, default: 0}
    Verbose:
      name: verbose
      in: query
      allowEmptyValue: true
      description: "If present, the response has details of the server. They require the `read server` permission"
      schema: {type: string}
    ServerId:
      name: serverId
      in: path
      required: true
      description: The server ID
      schema: {type: integer, minimum: 1, maximum: 254}
    MembersIfMatch:
      name: If-Match
      in: header
      description: Quoted versions, one of which must be the current membership version
      schema: {type: string}
    IfMatch:
      name: If-Match
      in: header
      description: >-
        Quoted versions, one of which must be the key's current version, or `*` to require that the key exists
      schema: {type: string}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: "`*` requires that the key does not exist"
      schema: {type: string, const: "*"}
    Author:
      name: Latchkey-Author
      in: header
      description: Author of the change, as percent-encoded UTF-8, at most 200 characters
      schema: {type: string}
    ManagedLease:
      name: Latchkey-Managed-Lease
      in: header
      description: Stay queued after a disconnect or a 409 until the lease ends, and do not renew the lease while waiting. Requires an attempt
      schema: {type: boolean, default: false}
    RequiredAuthor:
      name: Latchkey-Author
      in: header
      required: true
      description: Author of the operation, as percent-encoded UTF-8, at most 200 characters and not blank
      schema: {type: string}
    Comment:
      name: Latchkey-Comment
      in: header
      description: Comment, as percent-encoded UTF-8, at most 2000 characters
      schema: {type: string}
    Check:
      name: Latchkey-Check
      in: header
      description: Action for a value that does not match its declared format. Overrides the namespace setting
      schema: {type: string, enum: [warn, refuse]}
  requestBodies:
    Value:
      required: true
      content:
        text/plain: {schema: {type: string}}
        application/octet-stream: {schema: {type: string, format: binary}}
    Rollback:
      required: true
      content:
        application/json:
          schema:
            type: object
            required: [version]
            properties:
              version: {type: integer, minimum: 1, description: The version whose value to publish again}
              author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
              comment: {type: string, maxLength: 2000, description: Comment to record for the change}
              override: {type: boolean, description: Bypass review. Requires a comment and the administer permission on the namespace}
    Acquire:
      required: true
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [lease]
            properties:
              lease: {type: string, description: The lease ID}
              attempt: {type: string, minLength: 1, maxLength: 100, description: Idempotency key. Use a new one for each acquisition and the same one for retries}
              waitMs: {type: integer, minimum: 0, maximum: 50000, default: 0, description: "Maximum wait in milliseconds. With 0, the lock is acquired only if it is free"}
              shared: {type: boolean, default: false, description: "Acquire a shared (read) lock, which other shared holders can hold concurrently"}
              minHoldMs: {type: integer, format: int64, minimum: 0, maximum: 315360000000, default: 0, description: "Minimum hold in milliseconds, measured from the grant. Until it elapses, the lock stays unavailable even if it is released or the lease ends. Not valid for elections"}
              owner: {type: string, description: "Description of the holder, visible to other clients. At most 200 bytes of UTF-8"}
    Release:
      required: true
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [lease, token]
            properties:
              lease: {type: string, description: The lease ID}
              token: {$ref: "#/components/schemas/FencingTokenInput"}
  headers:
    EndedRollouts:
      description: >-
        The same as `endedRollouts`, also in responses without a body: comma-separated entries of the form
        NAMESPACE/NUMBER=STATE, with the namespace percent-encoded
      schema: {type: string}
    Version:
      description: The quoted version
      schema: {type: string}
  responses:
    Problem:
      description: An error
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Unchanged:
      description: The key's version is one of those in If-None-Match
    LeaseGone:
      description: "`lease-gone`: the lease has expired, was revoked or never existed, and its locks are lost"
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Held:
      description: >-
        `held`: another client holds the lock, and this request has left the queue. `conflict`: the queue entry was
        removed, or the name cannot be used for a lock
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    WrongToken:
      description: "`wrong-token`: the lease does not hold the lock with this fencing token. Nothing was changed"
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Unavailable:
      description: >-
        `not-serving`, `read-only` or `overloaded`: retry later or on another server. Retry an acquire with the same
        `attempt`
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    OutcomeUnknown:
      description: >-
        `outcome-unknown`: the operation may have been applied. Retry it; retry an acquire with the same `attempt`
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    AdminKeyRequired:
      description: The admin key is missing or incorrect
      headers:
        WWW-Authenticate:
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  schemas:
    FileFormat:
      type: string
      enum: [properties, yaml, json, env]
      description: The format of a file of properties
    AccessName: {type: string, maxLength: 100, description: "Letters, digits and . _ @ + -, starting with a letter or digit"}
    Password: {type: string, minLength: 8, maxLength: 1000, description: The new password}
    Rule: {type: string, description: "An action and a target, such as `read orders/`, `lock orders/`, `lock election:scheduler` or `write path:/app`"}
    Identity:
      type: object
      required: [signInRequired, provider, signedIn, name, kind, roles]
      properties:
        signInRequired: {type: boolean, description: True if at least one user exists}
        provider: {type: boolean, description: True if single sign-on is configured}
        signedIn: {type: boolean}
        name: {type: [string, "null"]}
        kind: {type: string, enum: [ANYBODY, NOBODY, USER, TOKEN, ADMIN_KEY]}
        roles: {type: array, items: {type: string}}
    User:
      type: object
      required: [name, roles, disabled, hasPassword, sasl, version, tokens, samePerson, rollouts]
      properties:
        name: {type: string}
        roles: {type: array, items: {type: string}}
        disabled: {type: boolean}
        hasPassword: {type: boolean}
        sasl: {type: boolean}
        version: {$ref: "#/components/schemas/SeenVersion"}
        provider: {type: [string, "null"], description: "The identity provider of an SSO user, or null for a local user"}
        tokens:
          type: array
          description: >-
            Valid application tokens that the user created. They stay valid if the user is disabled or deleted
          items: {type: object, required: [id, name], properties: {id: {type: string}, name: {type: string}}}
        samePersonAs: {type: [string, "null"], description: The linked account set by an administrator}
        samePerson: {type: array, items: {type: string}, description: All other accounts of the same person}
        rollouts:
          type: array
          description: The active rollouts and scheduled releases that the user, or a token that the user created, has requested. They continue if the user is disabled or deleted
          items:
            type: object
            required: [state, requestedBy]
            properties:
              namespace: {type: string, description: Absent if the caller cannot read the namespace}
              number: {type: integer}
              state: {type: string, enum: [scheduled, running, paused]}
              requestedBy: {type: string}
    AccessRole:
      type: object
      required: [name, builtIn, rules, version]
      properties:
        name: {type: string}
        builtIn: {type: boolean}
        rules: {type: array, items: {$ref: "#/components/schemas/Rule"}}
        version: {$ref: "#/components/schemas/SeenVersion"}
    Webhook:
      type: object
      required: [name, url, format, hasAuthorization, hasServiceSecret, events, namespaces, pending, delivered, lost, lastAttemptMs, lastError]
      properties:
        name: {type: string}
        url: {type: string}
        format: {type: string, description: "The request format, such as `standard` or `slack`"}
        hasAuthorization: {type: boolean, description: Whether requests have an `Authorization` header}
        hasServiceSecret: {type: boolean, description: Whether requests are signed for DingTalk or Feishu}
        events: {type: array, items: {type: string}, description: Empty for all events}
        namespaces: {type: array, items: {type: string}, description: Empty for all namespaces}
        pending: {type: integer, description: Number of queued events}
        delivered: {type: integer, format: int64}
        lost: {type: integer, format: int64, description: Number of events discarded because the queue was full or all attempts failed}
        lastAttemptMs: {type: [integer, "null"], format: int64}
        lastError: {type: [string, "null"], description: Null if the last attempt succeeded}
        secret: {type: string, description: "The Standard Webhooks signing secret, only when the webhook is added"}
    WebhookPayload:
      type: object
      description: The request that a webhook with the format `standard` receives
      required: [type, timestamp, text, data]
      properties:
        type: {type: string, description: "The event type, such as `release.published`"}
        timestamp: {type: string, format: date-time}
        text: {type: string, description: "A one-line summary, whose wording can change"}
        data:
          type: object
          properties:
            webhook: {type: string, description: "The webhook's name. The only field of `webhook.test`"}
            namespace: {type: string}
            author: {type: string}
            comment: {type: string}
            keys: {type: array, items: {type: string}, description: Up to 2 KB of key names}
            keyCount: {type: integer}
            release: {type: integer}
            kind: {type: string, description: The kind of the release}
            gray: {type: integer}
            rollout: {type: integer}
            step: {type: integer}
            instances: {type: array, items: {type: string}}
            cause: {type: string, description: The cause of an automatic pause or rollback}
            unverified: {type: boolean}
            draftedBy: {type: array, items: {type: string}}
            approvedBy: {type: array, items: {type: string}}
            overriddenBy: {type: string}
            reviewBypassed: {type: boolean}
    Token:
      type: object
      required: [id, name, user, roles, madeBy, madeMs, expiresMs, expired]
      properties:
        id: {type: string}
        name: {type: string}
        user: {type: [string, "null"], description: "The user that a personal token authenticates as, or null for an application token"}
        roles: {type: array, items: {type: string}}
        madeBy: {type: string}
        createdTokens:
          type: array
          items: {type: string}
          description: In the token list, for a login, the IDs of the valid application tokens that its user created during its lifetime, and of their descendants
        rotatedTokens:
          type: array
          items: {type: string}
          description: In the token list, for a login, the IDs of the valid tokens that its user rotated during its lifetime. The holder of the login may know their secrets
        endsWith: {type: [string, "null"], description: ID of the token that created this token and limits its lifetime}
        madeMs: {type: integer, format: int64}
        expiresMs: {type: [integer, "null"], format: int64, description: "Expiry time. For personal tokens of SSO users, each SSO sign-in extends it"}
        rotatedMs: {type: [integer, "null"], format: int64, description: Time of the last rotation}
        overlap:
          type: [object, "null"]
          description: Null unless a previous secret is still valid
          required: [untilMs, lastUntilMs]
          properties:
            untilMs: {type: integer, format: int64, description: "Expiry time of the oldest previous secret, by which all clients must have switched"}
            lastUntilMs: {type: integer, format: int64, description: Expiry time of the newest previous secret}
            inUse: {type: boolean, description: "True if `sessions` is not 0 or `lastUsedMs` is within 15 seconds, and for 2 seconds after a rotation. Only in lists"}
            sessions: {type: integer, description: Number of sessions and leases that have not presented the current secret. Only in lists}
            lastUsedMs: {type: [integer, "null"], format: int64, description: "When any server last had a request or an open connection with a previous secret, to within 6 seconds. Only in lists"}
        expired: {type: boolean, description: True if the token has expired. Expired tokens are removed from the list after 30 days}
        lastUsedMs: {type: [integer, "null"], format: int64, description: Start of the day (UTC) on which the token was last used. Only in lists}
        unusedDays: {type: integer, description: Number of days since the last recorded use. Only in lists}
        makerGone: {type: boolean, description: "True if the creator was deleted, disabled or is inactive. Only in lists"}
        limited: {type: boolean, description: True if the lifetime was shortened to that of the token used to create this one. Only after creation or rotation}
        token: {type: string, description: The secret. Only after creation or rotation}
    Decision:
      type: object
      required: [who, verb, target, allowed, some, because]
      properties:
        who: {type: string}
        verb: {type: string}
        target: {type: string}
        allowed: {type: boolean, description: Allowed for the target and everything under it}
        some: {type: boolean, description: Allowed for at least one resource at or under the target}
        because: {type: string}
    AuditRecord:
      type: object
      required: [timeMs, who, from, door, action, target, result, detail, zxid, number]
      properties:
        timeMs: {type: integer, format: int64}
        who: {type: string}
        whoName: {type: string, description: "The name of the access token in who, even after its revocation"}
        from: {type: string}
        door: {type: string}
        action: {type: string, description: "What the identity did, such as make, delete, promote, abort, force release or revoke"}
        target: {type: string}
        targetName: {type: string, description: "The name of the access token in target, even after its revocation"}
        result: {type: string}
        count: {type: integer, description: The number of failed sign-ins that the record aggregates}
        detail: {type: string, description: "Details of the change, without secrets, such as roles viewer -> admin"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        number: {type: integer, format: int64, description: "Sequence number in the audit log, without gaps"}
        kind: {type: string, description: "Retention category: administration, namespaces, changes, sign-ins, reads or denials. A record evicts only records of the same category"}
        namespace: {type: string, description: The namespace that the record concerns}
        keys: {type: array, items: {type: string}, description: "The keys in that namespace. For a large release, the target is the namespace followed by a slash"}
        path: {type: string, description: "The znode of the lock, or the common ancestor of several"}
        release: {type: integer, description: The release that changed the keys}
        releaseKind: {type: string, enum: [CHANGE, ROLLBACK, OVERRIDE], description: The kind of that release}
        author: {type: string, description: "The author of that release, if it differs from who"}
        draftedBy: {type: array, items: {type: string}, description: The authors of the published drafts}
        approvedBy: {type: array, items: {type: string}, description: The approvers of those drafts}
        overriddenBy: {type: string, description: The identity that bypassed review or a required rollout. Absent without an override}
        reviewBypassed: {type: boolean, description: Present and false if the override bypassed only a required rollout}
        way: {type: string, description: "The access method, more specific than door: UI, HTTP API, client port, Nacos, Apollo or Spring"}
        says: {type: string, description: "Unverified information reported by the client, such as its User-Agent"}
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: {type: string, description: Machine-readable error type}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: The cause of the error and how to fix it}
        version: {type: integer, description: "With 412: the key's current version, or 0 if it does not exist"}
        permission: {type: string, description: "With not-allowed: the permission that the operation requires, such as `read server`"}
        reason: {type: string, description: "With sign-in-required: `no-credentials`, or, if the credential became invalid during the request, `expired`, `revoked` or `authentication-enabled`. With bad-request: `unknown-field` for a field of the body that the server does not support. With not-found: `unknown-path` means that the server has no such endpoint"}
        keyFile: {type: string, description: "With 401: the path of the generated admin key file on the server"}
        holder: {$ref: "#/components/schemas/LockPlace", description: "With held: the first lock holder"}
        waiting: {type: integer, description: "With held: the number of waiters"}
        keys:
          type: array
          description: "With changed-since: the concurrently modified keys and their current versions, or 0 if deleted"
          items: {type: object, required: [key, version], properties: {key: {type: string}, version: {type: integer}}}
        findings: {$ref: "#/components/schemas/Findings", description: "With malformed: the rejected values"}
        cluster: {type: string, description: "With sign-in-there and cluster-unreachable: the name of the other cluster"}
        longestMs: {type: integer, format: int64, description: "The maximum lifetime, if the requested token lifetime is too long"}
    Ready:
      type: object
      required: [ready]
      properties:
        ready: {type: boolean}
        readOnly: {type: boolean, description: "The disk is nearly full, and the server rejects writes unless another voter has space"}
        diskFreeBytes: {type: integer, format: int64}
        diskHangs: {type: boolean, description: A journal write has stalled}
        serverId: {type: integer}
        role: {$ref: "#/components/schemas/Role"}
        phase: {type: string}
        leader: {type: integer}
        lastDivergence: {type: [string, "null"], description: "Where the data tree diverged from the leader's, if that caused a restart"}
        attention: {type: array, items: {type: string}, description: "Active warnings, one sentence each. Empty if the server is healthy"}
    Zxid:
      type: string
      description: A 64-bit number in decimal
    FencingTokenInput:
      type: string
      description: A fencing token in decimal, or as the Java client prints it, such as `0x100000002;orders/42`
    SessionId:
      type: string
      description: 0x followed by hexadecimal digits
    Moment:
      type: integer
      format: int64
      description: Unix time in milliseconds, from the leader's clock
    Encoding:
      type: string
      enum: [utf-8, base64]
      description: Encoding of the accompanying value
    Role:
      type: string
      enum: [LOOKING, FOLLOWING, LEADING, UNKNOWN]
    Namespace:
      type: object
      required: [name]
      properties:
        name: {type: string}
        description: {type: string}
        color: {$ref: "#/components/schemas/Color"}
        warnings: {$ref: "#/components/schemas/Findings"}
        endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
        review: {type: boolean, description: True if changes require an approved draft}
    EndedRollouts:
      type: array
      description: >-
        The rollouts and scheduled releases that this write has ended, up to 50. Omitted if there are none. Those of
        which the caller may read no key are not listed
      items:
        type: object
        required: [namespace, number, state]
        properties:
          namespace: {type: string}
          number: {type: integer}
          state:
            type: string
            enum: [superseded, cancelled, aborted]
            description: The final state. After a write to one of its keys, the rollout reaches it asynchronously
    Color:
      type: string
      enum: ["", red, orange, yellow, green, blue, purple]
      description: Display color of the namespace, or empty for none
    Namespaces:
      type: object
      required: [namespaces]
      properties:
        namespaces:
          type: array
          items: {$ref: "#/components/schemas/Namespace"}
    Keys:
      type: object
      required: [keys]
      properties:
        keys:
          type: array
          items:
            type: object
            required: [key, version, bytes, timeMs]
            properties:
              key: {type: string}
              version: {type: integer}
              bytes: {type: integer}
              timeMs: {$ref: "#/components/schemas/Moment"}
              description: {type: string, description: Absent if the key has no description}
              author: {type: string, description: Author of the latest version}
              comment: {type: string}
        next:
          type: string
          description: The `after` value for the next page. Absent on the last page
    Next: {type: string, description: The `after` value for the next page. Absent on the last page}
    DeletedKeys:
      type: object
      required: [keys]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        keys:
          type: array
          items:
            allOf:
              - $ref: "#/components/schemas/Change"
              - type: object
                required: [restorable]
                properties:
                  restorable: {type: boolean, description: False if the history no longer retains the deleted value}
    Audience:
      type: object
      description: Gray release rules. An instance must match all of them
      properties:
        labels:
          type: object
          description: Labels that an instance must have
          additionalProperties: {type: string}
        addresses:
          type: array
          maxItems: 1000
          description: IP addresses or CIDR blocks of the instances
          items: {type: string, description: "An IP address, or a CIDR block such as 10.1.0.0/16"}
        instances:
          type: array
          maxItems: 1000
          description: Instance names, as in the delivery status
          items: {type: string}
        percent: {type: integer, minimum: 0, maximum: 100, default: 100, description: "Percentage of instances, at least 1 in a request. Raising it keeps the instances that are already selected. A rollout reports 0 while it selects no instance"}
    FirstAudience:
      type: object
      description: >-
        Gray release rules to apply when the draft is published. An instance must match all of them. If absent, the
        draft is published to all instances
      properties:
        labels:
          type: object
          additionalProperties: {type: string}
        addresses:
          type: array
          maxItems: 1000
          items: {type: string, description: "An IP address, or a CIDR block such as 10.1.0.0/16"}
        instances:
          type: array
          maxItems: 1000
          description: Instance names, as in the delivery status
          items: {type: string}
        percent: {type: integer, minimum: 1, maximum: 100, default: 100}
        priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: "If two gray releases contain the same key, the higher priority takes precedence"}
    RolloutPlan:
      type: object
      description: How and when a change is published. Omitted fields are taken from the plan of the namespace. Without one, `steps` or `at` is required
      properties:
        steps:
          type: array
          maxItems: 10
          description: Increasing step sizes. `all` is appended if it is missing. Without steps, the change is a scheduled release
          items: {type: string, description: "A number of instances, a percentage such as 25%, all, or gate, which pauses until the rollout is resumed"}
        holdMs: {type: integer, minimum: 1000, maximum: 86400000, description: How long the selected instances must stay healthy in each step. Defaults to 5 minutes}
        onHarm: {type: string, enum: [rollback, pause], description: "The action if a selected instance rejects a value, becomes unhealthy or crashes. Defaults to rollback"}
        at: {type: string, description: "The start time in RFC 3339 format, within a year. Defaults to now"}
        exclude:
          type: array
          maxItems: 50
          description: Applications that ignore the keys. No step selects their instances or waits for them. Requires `steps`
          items: {type: string, maxLength: 200}
        allowUnverified: {type: boolean, description: "If no application can give evidence at the start, run the holds and complete as unverified instead of waiting"}
    RolloutCoverage:
      type: array
      description: How the rollout treats each application. It is decided before the first step
      items:
        type: object
        required: [application, required, onCrash, role, blocking]
        properties:
          application: {type: string, description: Empty for the instances that name no application}
          required: {type: boolean, description: "Whether each step waits for its evidence. Before the first step, only if it turns out to run steadily"}
          onCrash: {type: string, enum: [rollback, pause, ignore], description: What the crash of one of its canaries does}
          role: {type: string, enum: [required, undecided, unsteady, crashing, unobservable, excluded, still-crashing], description: A label for these two facts}
          blocking: {type: boolean, description: True if resuming the paused rollout excuses this application}
    RolloutReach:
      type: object
      description: How many of the connected instances each step reaches, including those of earlier steps
      required: [total, firstStepReachesAll, steps]
      properties:
        total: {type: integer, description: Number of connected instances}
        firstStepReachesAll: {type: boolean}
        steps:
          type: array
          description: The steps without the gates
          items:
            type: object
            required: [step, instances, applications]
            properties:
              step: {type: string}
              instances: {type: integer}
              applications:
                type: array
                items:
                  type: object
                  required: [application, instances, total]
                  properties:
                    application: {type: string}
                    instances: {type: integer}
                    total: {type: integer}
    RolloutPreview:
      allOf:
        - $ref: "#/components/schemas/RolloutPlan"
        - type: object
          required: [namespace, reach, coverage]
          properties:
            namespace: {type: string}
            reach: {$ref: "#/components/schemas/RolloutReach"}
            coverage: {$ref: "#/components/schemas/RolloutCoverage"}
            reviewNeeded: {type: boolean, description: The rollout would be rejected because the namespace requires review}
            rolloutNeeded: {type: boolean, description: The plan would be rejected because it has no steps and the namespace requires rollouts}
            warnings: {$ref: "#/components/schemas/Findings"}
    RolloutAction:
      type: object
      additionalProperties: false
      properties:
        author: {type: string, maxLength: 200, description: Author to record. Ignored if a user is authenticated}
        comment: {type: string, maxLength: 2000, description: Comment to record for the change}
        version: {$ref: "#/components/schemas/SeenVersion"}
    RolloutEvent:
      type: object
      required: [type, timeMs, step, author, summary, instances, count, total]
      properties:
        type: {type: string, enum: [scheduled, started, step, holding, hold-restarted, paused, resumed, repeated, completed, rolled-back, aborted, superseded, cancelled]}
        timeMs: {$ref: "#/components/schemas/Moment"}
        step: {type: integer}
        author: {type: string}
        summary: {type: string, description: A description that contains no values}
        cause: {type: string, enum: [rejected, unhealthy, crashed, no-evidence, gate, failed], description: "Why the server rolled back, paused or cancelled the rollout. On a resume, the cause of the pause"}
        awaiting: {type: boolean, description: True on a pause that ends automatically when the missing evidence arrives}
        reportedBy: {type: string, description: The identity of the instance that caused the transition}
        instances: {type: array, items: {type: string}, description: The first 10 instances concerned}
        count: {type: integer, description: Number of instances concerned}
        total: {type: integer, description: Number of connected instances}
        key: {type: string}
        reason: {type: string, description: "The instance's reason, the user's comment or the server's error"}
    Rollout:
      allOf:
        - $ref: "#/components/schemas/RolloutPlan"
        - type: object
          required: [namespace, number, version, state, active, keys, author, comment, timeMs, approved, step]
          properties:
            namespace: {type: string}
            number: {type: integer}
            version: {$ref: "#/components/schemas/SeenVersion"}
            state: {type: string, enum: [scheduled, running, paused, completed, rolled-back, aborted, superseded, cancelled]}
            active: {type: boolean, description: "True while it is scheduled, running or paused"}
            keys:
              type: array
              items:
                type: object
                required: [key, kind]
                properties:
                  key: {type: string}
                  kind: {type: string, enum: [PUT, DELETE]}
            author: {type: string}
            comment: {type: string}
            timeMs: {$ref: "#/components/schemas/Moment"}
            approved: {type: boolean}
            draftedBy: {type: array, items: {type: string}}
            approvedBy: {type: array, items: {type: string}}
            overriddenBy: {type: string, description: The identity that bypassed review or a required rollout. Absent without an override}
            reviewBypassed: {type: boolean, description: Present and false if the override bypassed only a required rollout}
            step: {type: integer, description: "The current step, counted from 1, or 0 before the first"}
            holdRemainingMs: {type: integer, description: Present while the hold of the current step runs}
            gray: {type: integer, description: The gray release that delivers its values}
            release: {type: integer, description: The release that completed it}
            unverified: {type: boolean, description: "True if it has continued without evidence, because its plan allows that or a user has resumed it"}
            waiting: {type: boolean, description: True if a scheduled change is due and waits for another rollout}
            lacksInstances: {type: boolean, description: True if it has paused before its first step only because no instance was connected}
            retryable: {type: boolean, description: True if it has failed or was cancelled and its values are retained}
            outcome: {$ref: "#/components/schemas/RolloutEvent", description: The event that paused or ended it}
    RolloutStatus:
      allOf:
        - $ref: "#/components/schemas/Rollout"
        - type: object
          required: [events, changes, instances, total, selected, applied, applications, coverage, unread, unobservable, anonymous, mayStillHaveValue]
          properties:
            warnings: {$ref: "#/components/schemas/Findings"}
            endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
            reach: {$ref: "#/components/schemas/RolloutReach", description: Present while the rollout is active}
            events:
              type: array
              description: The last 100 transitions, oldest first
              items: {$ref: "#/components/schemas/RolloutEvent"}
            changesOmitted: {type: boolean, description: "Present and true if the values are too large for the response to a write, so `changes` is empty. `keys` is complete, and a GET returns the values"}
            changes:
              type: array
              description: Empty once the rollout has ended, unless it is retryable, and with `changesOmitted`
              items:
                type: object
                required: [key, base, before, after]
                properties:
                  key: {type: string}
                  base: {type: integer, description: "The version that the change is based on, or 0 for a new key"}
                  before: {$ref: "#/components/schemas/ProposedValue"}
                  after: {$ref: "#/components/schemas/ProposedValue"}
            instances:
              type: array
              description: Selected instances first. Empty unless the rollout is running or paused
              items:
                type: object
                required: [instance, identity, application, selected, observable, state]
                properties:
                  instance: {type: string}
                  identity: {type: string, description: "The user or token that the instance authenticated as. Empty if it is unauthenticated"}
                  application: {type: string}
                  selected: {type: boolean}
                  observable: {type: boolean}
                  state: {type: string, enum: [waiting, pending, applied, unused, rejected, unhealthy, offline]}
                  key: {type: string}
                  reason: {type: string}
                  overridden: {type: boolean, description: True if another source of configuration takes precedence over the key}
            total: {type: integer, description: Number of connected instances}
            selected: {type: integer}
            applied: {type: integer}
            applications:
              type: array
              description: The same counts for each application. Empty unless the rollout is running or paused
              items:
                type: object
                required: [application, total, selected, applied, excluded, observable]
                properties:
                  application: {type: string, description: Empty for the instances that name no application}
                  total: {type: integer}
                  selected: {type: integer}
                  applied: {type: integer}
                  excluded: {type: boolean}
                  observable: {type: boolean, description: False if none of its clients can reject a value or report a crash}
            coverage: {$ref: "#/components/schemas/RolloutCoverage"}
            unread:
              type: array
              description: The values that selected instances have not read. They do not block the rollout
              items:
                type: object
                required: [key, reason, instances]
                properties:
                  key: {type: string}
                  reason: {type: string}
                  instances: {type: integer}
            unobservable: {type: array, items: {type: string}, description: Instances whose clients can neither reject a value nor report a crash}
            anonymous: {type: integer, description: "Number of unnamed subscribers, which receive the values only on completion"}
            mayStillHaveValue: {type: array, items: {type: string}, description: Instances that have not confirmed the published values after the rollout ended without completing}

    GraySummary:
      type: object
      description: A gray release without its values
      required: [namespace, number, audience, priority, changed, keys, author, comment, timeMs]
      properties:
        namespace: {type: string}
        number: {type: integer, description: The gray release number}
        rollout: {type: integer, description: The rollout that controls the gray release}
        audience: {$ref: "#/components/schemas/Audience"}
        priority: {type: integer}
        changed: {type: integer, description: Number of keys that the caller can read}
        keys: {type: array, items: {type: string}, description: The first 20 keys}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}

    GrayEvent:
      description: One step of a gray release. `author`, `comment` and `timeMs` describe the step
      allOf:
        - $ref: "#/components/schemas/GraySummary"
        - type: object
          required: [action, zxid]
          properties:
            action: {$ref: "#/components/schemas/GrayAction"}
            zxid: {$ref: "#/components/schemas/Zxid"}
            previousAudience: {$ref: "#/components/schemas/Audience", description: The rules before a change}
            release: {type: integer, description: The release that a promotion created. Absent if the values were already published}

    GrayAction: {type: string, enum: [started, changed, aborted, promoted]}

    RemainingGray:
      type: array
      description: After an undo or a restore, the gray releases that remain active. Absent if there are none
      items: {$ref: "#/components/schemas/GraySummary"}

    GrayPreview:
      allOf:
        - $ref: "#/components/schemas/Audience"
        - type: object
          required: [matching, clients]
          properties:
            matching: {type: integer}
            clients:
              type: array
              items: {$ref: "#/components/schemas/DeliveryClient"}
    GrayRelease:
      allOf:
        - $ref: "#/components/schemas/Audience"
        - type: object
          required: [number, version, priority, author, comment, timeMs, approved, keys, applied, pending, refused, offline, restart, overridden, unconfirmed, gray, clients]
          properties:
            number: {type: integer}
            version: {$ref: "#/components/schemas/SeenVersion"}
            warnings: {$ref: "#/components/schemas/Findings"}
            priority: {type: integer}
            author: {type: string}
            comment: {type: string}
            timeMs: {$ref: "#/components/schemas/Moment"}
            rollout: {type: integer, description: The rollout that controls the gray release}
            approved: {type: boolean, description: "True if created from approved drafts or by bypassing review, which allows promotion in a namespace that requires review"}
            draftedBy: {type: array, items: {type: string}}
            approvedBy: {type: array, items: {type: string}}
            overriddenBy: {type: string, description: The identity that bypassed review or a required rollout. Absent without an override}
            reviewBypassed: {type: boolean, description: Present and false if the override bypassed only a required rollout}
            keys:
              type: array
              items:
                type: object
                required: [key, kind]
                properties:
                  key: {type: string}
                  kind: {type: string, enum: [PUT, DELETE]}
            applied: {type: integer}
            pending: {type: integer}
            refused: {type: integer}
            offline: {type: integer}
            restart: {type: integer}
            overridden: {type: integer}
            unconfirmed: {type: integer}
            gray: {type: integer}
            clients:
              type: array
              items: {$ref: "#/components/schemas/DeliveryClient"}
    GrayReleaseWithValues:
      allOf:
        - $ref: "#/components/schemas/GrayRelease"
        - type: object
          required: [changes]
          properties:
            changes:
              type: array
              items:
                type: object
                required: [key, outdated, before, after]
                properties:
                  key: {type: string}
                  outdated: {type: boolean, description: True if the key was published after the gray release started}
                  before: {$ref: "#/components/schemas/PublishedValue"}
                  after: {$ref: "#/components/schemas/ProposedValue"}
    Delivery:
      type: object
      required: [namespace, revision, verdict, zxid, keys, anonymous, applied, pending, refused, offline, restart, overridden, unconfirmed, gray, latencyMicros, clients]
      properties:
        namespace: {type: string}
        revision: {type: string, description: Changes whenever the delivery status changes}
        verdict:
          type: string
          enum: [applied, applied-where-connected, pending, unconfirmed, not-applied, no-instances, superseded]
          description: >-
            Whether the change is in effect. With `applied-where-connected`, some instances have been offline for at
            least 30 seconds. `pending` and `unconfirmed` can change without a user's action
        zxid: {$ref: "#/components/schemas/Zxid"}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        keys:
          type: array
          description: The keys of the change that have not been overwritten since
          items:
            type: object
            required: [key, version, kind]
            properties:
              key: {type: string}
              version: {type: integer}
              kind: {type: string, enum: [PUT, DELETE, ROLLBACK]}
        applied: {type: integer, description: Instances that have applied the change}
        pending: {type: integer, description: Connected instances that have not acknowledged the change yet}
        refused: {type: integer, description: Instances that rejected the value}
        offline: {type: integer, description: Instances that disconnected in the last ten minutes and were not replaced by one with the same name}
        anonymous: {type: integer, description: "Subscribers of the namespace that cannot acknowledge: ZooKeeper connections with watches, event streams and `changes` polls"}
        restart: {type: integer, description: Instances that apply the value after a restart}
        overridden: {type: integer, description: "Instances in which another property source, such as the command line, takes precedence"}
        unconfirmed: {type: integer, description: "Clients that have bound the value but may still use something built from the previous one"}
        gray: {type: integer, description: Instances that have a different value from a gray release}
        latencyMicros:
          type: object
          description: Time from the commit to an instance's acknowledgment, or 0 if unknown
          required: [p50, p99, max]
          properties:
            p50: {type: integer, format: int64}
            p99: {type: integer, format: int64}
            max: {type: integer, format: int64}
        clients:
          type: array
          items: {$ref: "#/components/schemas/DeliveryClient"}
    Followers:
      type: object
      required: [namespace, anonymous, applied, pending, refused, offline, restart, overridden, unconfirmed, gray, clients]
      properties:
        namespace: {type: string}
        applied: {type: integer}
        pending: {type: integer}
        refused: {type: integer}
        offline: {type: integer}
        anonymous: {type: integer, description: "Subscribers of the namespace that cannot acknowledge: ZooKeeper connections with watches, event streams and `changes` polls"}
        restart: {type: integer}
        overridden: {type: integer}
        unconfirmed: {type: integer}
        gray: {type: integer}
        clients:
          type: array
          items: {$ref: "#/components/schemas/DeliveryClient"}
    CrashedRelease:
      type: object
      required: [namespace, release, timeMs, keys, instances]
      properties:
        namespace: {type: string}
        release: {type: integer}
        timeMs: {$ref: "#/components/schemas/Moment", description: Time of the release}
        keys: {type: array, items: {type: string}, description: "Up to 1,000 of its keys that the instances subscribed to"}
        instances: {type: integer, description: Number of instances that crashed}
    NotInUse:
      type: object
      required: [key, version, reason]
      properties:
        key: {type: string}
        version: {type: integer}
        reason: {type: string}
    DeliveryClient:
      type: object
      required: [application, instance, identity, address, server, labels, prefix, state, sinceMs, zxid, refused, others, unconfirmed, unread, gray, grayValues]
      properties:
        application: {type: string}
        instance: {type: string}
        identity: {type: string, description: "The user or token that the instance authenticated as. Empty if it is unauthenticated"}
        address: {type: string}
        server: {type: integer, description: ID of the server to which the instance is or was connected}
        labels:
          type: object
          additionalProperties: {type: string}
        prefix: {type: string, description: "The subscribed key prefix, or empty for all keys"}
        state: {type: string, enum: [applied, pending, refused, offline, restart, overridden, gray, unconfirmed], description: Later versions of Latchkey may add values}
        sinceMs: {$ref: "#/components/schemas/Moment", description: "Time of the last state change, with a resolution of one second"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        refused:
          type: array
          items: {$ref: "#/components/schemas/NotInUse"}
        others:
          type: array
          description: Keys outside this request whose published value the instance does not use
          items: {$ref: "#/components/schemas/NotInUse"}
        unconfirmed:
          type: array
          description: "Requested keys whose previous value may still be in use"
          items: {$ref: "#/components/schemas/NotInUse"}
        unread:
          type: array
          description: "Requested keys that nothing in the application has read; a warning that does not affect the state"
          items: {$ref: "#/components/schemas/NotInUse"}
        incomplete: {type: boolean, description: "Present if the instance has reached its limit of 100 reported keys and may have omitted requested ones. It is then `unconfirmed` instead of `applied`"}
        staleReason: {type: string, description: "Present if the instance receives no changes because it lacks read permission, or the cluster has lost keys that it holds"}
        gray:
          type: array
          description: The gray releases that match this instance
          items: {type: integer}
        grayValues:
          type: array
          description: >-
            Requested keys that have a gray value on this instance, each with the gray release that takes precedence
          items:
            type: object
            required: [key, release]
            properties:
              rollout: {type: integer, description: "The rollout that the gray release belongs to, if any"}
              key: {type: string}
              release: {type: integer}
    Revision:
      type: object
      required: [version, kind, author, comment, timeMs, zxid]
      properties:
        version: {type: integer}
        kind: {type: string, enum: [PUT, DELETE, ROLLBACK]}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        restores: {type: integer, description: The version that a rollback restored}
        traceparent: {type: string, description: "The traceparent header of the request that created this version, if any"}
    Change:
      allOf:
        - $ref: "#/components/schemas/Revision"
        - type: object
          required: [namespace, key]
          properties:
            namespace: {type: string}
            key: {type: string}
    PolledChange:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          properties:
            value: {type: string, description: "The new value, unless the key was deleted"}
            encoding: {$ref: "#/components/schemas/Encoding"}
    Written:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          required: [changed]
          properties:
            changed: {type: boolean, description: "False if the value was unchanged, so no version was created"}
            warnings: {$ref: "#/components/schemas/Findings"}
            endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
    PutEvent:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          description: The data of a `put` event
          required: [value, encoding]
          properties:
            value: {type: string}
            encoding: {$ref: "#/components/schemas/Encoding"}
    Entry:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          required: [value, encoding, bytes]
          properties:
            value: {type: string}
            encoding: {$ref: "#/components/schemas/Encoding"}
            bytes: {type: integer}
            activeGray: {type: array, items: {$ref: "#/components/schemas/GraySummary"}, description: "When one key is read with `at`; see Values"}
            activeGrayComplete: {type: boolean}
    StoredRevision:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          required: [value]
          properties:
            value: {type: [string, "null"]}
            encoding: {$ref: "#/components/schemas/Encoding"}
    Values:
      type: object
      required: [zxid, entries]
      properties:
        allReadable: {type: boolean, description: "In a listing of the namespace, false if permissions or ACLs may hide keys from the caller"}
        zxid: {$ref: "#/components/schemas/Zxid", description: The last transaction reflected in the response}
        entries:
          type: array
          items: {$ref: "#/components/schemas/Entry"}
        next: {type: string, description: The `after` value for the next page. Absent on the last page}
        unknown: {type: array, items: {type: string}, description: Keys whose past value is no longer retained}
        activeGray:
          type: array
          description: With `at`, the gray releases of the namespace that were active then, with their rules at that time. Absent if there were none
          items: {$ref: "#/components/schemas/GraySummary"}
        activeGrayComplete: {type: boolean, description: "With `at`, false if the gray release history does not cover that point, so `activeGray` may be incomplete"}
    WantedChange:
      type: object
      additionalProperties: false
      required: [key]
      description: Must have exactly one of `value`, `valueBase64` and `delete`
      properties:
        key: {type: string}
        value: {type: string}
        valueBase64: {type: string, format: byte}
        delete: {type: boolean}
        ifVersion: {type: integer, minimum: 0, description: "Required current version of the key, or 0 to require that it does not exist"}
    FoundKeys:
      type: object
      required: [found]
      properties:
        found:
          type: array
          items:
            allOf:
              - $ref: "#/components/schemas/Change"
              - type: object
                required: [line, text]
                properties:
                  line: {type: integer, description: "Number of the first line that contains a search term, starting at 1, or 0 if no line does"}
                  text: {type: string, description: "The matching line, or otherwise the first line. For a match by property name, the name and the value with secrets masked. May be truncated"}
                  description: {type: string, description: Absent if the key has no description}
        next: {type: string, description: The `after` value for continuing the search. Absent if all keys have been searched}
    NamespaceSettings:
      type: object
      additionalProperties: false
      properties:
        version: {$ref: "#/components/schemas/SeenVersion"}
        description: {type: string, maxLength: 2000, description: Description of the namespace}
        color: {$ref: "#/components/schemas/Color"}
        review: {type: boolean, description: "Require an approved draft for every change. Unchanged if omitted. Disabling it requires a request from a second user, or override"}
        reviewOverlays: {type: boolean, description: "Also require review in namespaces that Spring and Apollo clients read in addition, such as NS-prod, NS+db and application. Unchanged if omitted; defaults to true when review is enabled"}
        rolloutPlan:
          description: "The default plan, without `at`. Absent if there is none. Unchanged if omitted, and removed by null"
          oneOf:
            - $ref: "#/components/schemas/RolloutPlan"
            - type: "null"
        rolloutRequired: {type: boolean, description: "Reject every change except rollbacks and rollouts that are as careful as `rolloutPlan`. Absent if false. Unchanged if omitted"}
        rolloutOverlays: {type: boolean, description: "Apply `rolloutRequired` and `rolloutPlan` to overlays such as `NS-prod` and `application` too. Initially true. Unchanged if omitted"}
        rolloutRequiredBecauseOf: {type: string, description: "The namespace whose rollout requirement applies to this overlay, whose settings can then be read before it exists. Absent if there is none. Ignored in requests"}
        inheritedRolloutPlan: {$ref: "#/components/schemas/RolloutPlan", description: "The plan of that namespace, which applies instead of `rolloutPlan`. Ignored in requests"}
        reviewedBecauseOf: {type: string, description: "The namespace whose review requirement also applies here, because applications read both. Absent if there is none. Ignored in requests"}
        reviewEndAskedBy: {type: string, description: The user whose request to relax review awaits confirmation by a second user. Ignored in requests}
        reviewEndAsked: {type: boolean, description: "True if the pending request disables review entirely, not only for related namespaces. Ignored in requests"}
        override: {type: boolean, description: "Request only. Disables or narrows the review requirement without a second user's confirmation. Requires a comment"}
        comment: {type: string, description: "In a request: the reason for the change"}
        releases: {type: integer, minimum: 0, maximum: 10000, description: Number of releases to retain. 0 means 1000}
        releaseDays: {type: integer, minimum: 0, maximum: 36500, description: Number of days to retain a release. 0 means unlimited}
        revisions: {type: integer, minimum: 0, maximum: 10000, description: Number of versions to retain per key. 0 means 100}
        revisionDays: {type: integer, minimum: 0, maximum: 36500, description: Number of days to retain a version after it is superseded. 0 means unlimited}
        nodes: {type: integer, minimum: 0, description: Maximum number of keys and prefixes. 0 means unlimited}
        bytes: {type: integer, minimum: 0, description: "Maximum total size of the values in bytes. 0 means half of the cluster's data limit, including history"}
        auditReads: {type: boolean, description: Record reads in the audit log. Unchanged if omitted}
    Findings:
      type: array
      description: Values that do not match their declared format. Absent if there are none
      items:
        type: object
        required: [key, format, line, column, path, message]
        properties:
          key: {type: string}
          format: {type: string}
          line: {type: integer, description: "Line number starting at 1, or 0 for a schema violation"}
          column: {type: integer}
          path: {type: string, description: Location of a schema violation in the document}
          message: {type: string}
    Formats:
      type: object
      additionalProperties: false
      properties:
        version: {$ref: "#/components/schemas/SeenVersion"}
        check:
          type: string
          enum: [warn, refuse, everywhere]
          default: warn
          description: >-
            Action for a value that does not match its declared format: publish it with a warning, or reject it.
            `everywhere` also rejects writes over the ZooKeeper protocol, and always applies to keys with a schema
        keys:
          type: object
          description: Declarations by key. A trailing * matches a prefix, and the longest match takes precedence
          additionalProperties:
            type: object
            additionalProperties: false
            properties:
              format: {type: string, enum: [properties, yaml, json, toml, xml, text, any]}
              schema: {type: object, description: A JSON Schema without external references}
    Draft:
      type: object
      required: [namespace, key, version, kind, author, comment, timeMs, base, live, outdated, request, requestDrafts, requestRevision, requestAuthors, byProgram, approvalsMissing, approvedBy]
      properties:
        namespace: {type: string}
        key: {type: string}
        version: {type: integer, description: "The draft version. It increases with each save, and a later draft of the key never reuses it"}
        kind: {type: string, enum: [PUT, DELETE]}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        base: {type: integer, description: "The version that the draft is based on, or 0 for a new key"}
        live: {type: integer, description: "The key's current version, or 0 if it does not exist"}
        outdated: {type: boolean, description: "True if base and live differ, in which case the draft cannot be published"}
        request: {type: string, description: "The ID of the draft's review request, which survives edits. Approvals and declines apply to the whole request"}
        requestDrafts: {type: integer, description: "The number of drafts in the request, including those that the caller cannot read"}
        requestRevision: {type: string, description: "Changes whenever a draft of the request is added, saved or removed"}
        requestAuthors: {type: array, items: {type: string}, description: "The identities that have written or changed the request, and therefore cannot approve it"}
        schedule: {type: string, enum: [not-scheduled, missed], description: "Present if the plan has a start time. Publishing the draft before that time schedules it"}
        actions:
          type: array
          description: What the caller may do with the draft. `override` publishes it without its approvals. Absent in the response to a save
          items: {type: string, enum: [approve, decline, publish, override, discard]}
        declined:
          type: object
          description: Present if the latest review of this version declined it
          required: [by, comment]
          properties:
            by: {type: string}
            comment: {type: string}
        byProgram: {type: boolean, description: "True if saved with an application token, a client certificate alone or the admin key. Such a draft requires two approvals"}
        approvalsMissing: {type: integer, description: "Number of approvals still required, or 0 if the namespace does not require review"}
        approvedBy: {type: [string, "null"], description: "The approvers, once the draft is fully approved"}
        first: {$ref: "#/components/schemas/FirstAudience"}
        plan: {$ref: "#/components/schemas/RolloutPlan"}
        warnings: {$ref: "#/components/schemas/Findings"}
    Drafts:
      type: object
      required: [drafts]
      properties:
        drafts:
          type: array
          items:
            allOf:
              - $ref: "#/components/schemas/Draft"
              - type: object
                properties:
                  before: {$ref: "#/components/schemas/ProposedValue"}
                  after: {$ref: "#/components/schemas/ProposedValue"}
        warnings: {$ref: "#/components/schemas/Findings"}
    ProposedValue:
      type: object
      required: [value]
      properties:
        value: {type: [string, "null"], description: Null if the key does not exist}
        encoding: {$ref: "#/components/schemas/Encoding"}
    PublishedValue:
      type: object
      required: [value, version]
      properties:
        value: {type: [string, "null"], description: Null if the key does not exist}
        encoding: {$ref: "#/components/schemas/Encoding"}
        version: {type: integer, description: 0 if the key does not exist}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
    SeenVersion:
      type: integer
      minimum: 0
      description: >-
        Number of times the resource was changed. A write that includes this version is rejected after a concurrent
        update
    SeenDraft:
      type: object
      required: [key]
      additionalProperties: false
      properties:
        key: {type: string}
        version: {type: integer, minimum: 1}
    DraftWithValues:
      allOf:
        - $ref: "#/components/schemas/Draft"
        - type: object
          required: [before, after]
          properties:
            before: {$ref: "#/components/schemas/ProposedValue"}
            after: {$ref: "#/components/schemas/ProposedValue"}
    Unreleased:
      type: object
      required: [namespace, changed]
      properties:
        activeGray: {$ref: "#/components/schemas/RemainingGray"}
        namespace: {type: string}
        changed: {type: integer, const: 0}
        reviewNeeded: {type: boolean, description: "In a dry run: the release would be rejected because the namespace requires review"}
        rolloutNeeded: {type: boolean, description: "In a dry run: the release would be rejected because the namespace requires rollouts"}
        gray: {type: integer, description: "The gray release that was started, if the drafts had gray release rules"}
        rollout: {type: integer, description: "The rollout that was started or scheduled, if the drafts or their namespace had a plan"}
        warnings: {$ref: "#/components/schemas/Findings"}
        endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
    ReleaseHead:
      type: object
      required: [namespace, number, kind, author, comment, timeMs, zxid, changed]
      properties:
        namespace: {type: string}
        number: {type: integer}
        kind: {type: string, enum: [CHANGE, ROLLBACK, OVERRIDE]}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        restores: {type: integer, description: The release that a rollback undid or restored}
        draftedBy: {type: array, items: {type: string}, description: The authenticated authors of the published drafts. Absent if the release had no drafts}
        approvedBy: {type: array, items: {type: string}, description: The approvers of the drafts. Absent if there were none}
        overriddenBy: {type: string, description: The identity that bypassed review or a required rollout. Absent without an override. A rollback keeps the kind ROLLBACK}
        reviewBypassed: {type: boolean, description: Present and false if the override bypassed only a required rollout}
        changed: {type: integer, description: Number of changed keys that the caller can read}
    ReleasedKey:
      type: object
      required: [key, version, kind]
      properties:
        key: {type: string}
        version: {type: integer}
        kind: {type: string, enum: [PUT, DELETE]}
    Release:
      allOf:
        - $ref: "#/components/schemas/ReleaseHead"
        - type: object
          required: [changes]
          properties:
            changes:
              type: array
              description: The first 20 changes
              items: {$ref: "#/components/schemas/ReleasedKey"}
            more: {type: boolean, description: "With `split`: repeat the request to publish the remaining keys"}
            activeGray: {$ref: "#/components/schemas/RemainingGray"}
            warnings: {$ref: "#/components/schemas/Findings"}
            endedRollouts: {$ref: "#/components/schemas/EndedRollouts"}
    ReleasedValue:
      type: object
      required: [version, kept, value]
      properties:
        version: {type: integer, description: 0 if the key did not exist}
        kept: {type: boolean, description: False if the value is no longer retained}
        value: {type: [string, "null"], description: Null if the key did not exist}
        encoding: {$ref: "#/components/schemas/Encoding"}
    ReleaseWithValues:
      allOf:
        - $ref: "#/components/schemas/ReleaseHead"
        - type: object
          required: [changes]
          properties:
            changes:
              type: array
              items:
                allOf:
                  - $ref: "#/components/schemas/ReleasedKey"
                  - type: object
                    required: [before, after]
                    properties:
                      before: {$ref: "#/components/schemas/ReleasedValue"}
                      after: {$ref: "#/components/schemas/ReleasedValue"}
    Releases:
      type: object
      required: [releases, grayEvents]
      properties:
        releases:
          type: array
          items: {$ref: "#/components/schemas/Release"}
        grayEvents:
          type: array
          description: >-
            The gray release events in the period of this page, newest first. Merge them with the
            releases by `zxid`; a promotion has the zxid of its release
          items: {$ref: "#/components/schemas/GrayEvent"}
        next: {type: integer, description: The `before` value for the next page. Absent on the last page}
    History:
      type: object
      required: [namespace, key, revisions]
      properties:
        namespace: {type: string}
        key: {type: string}
        revisions:
          type: array
          items: {$ref: "#/components/schemas/Revision"}
    Cluster:
      type: object
      required: [serving, serverId, role, leader, epoch, lastZxid, committedZxid, lastSnapshotZxid, journalBytes, diskFreeBytes, readOnly, diskHangs, pending, divergences, lastDivergence, attention, warnings, sessions, nodes, dataBytes, room, featureLevel, supportedFeatureLevel, membersVersion, servers]
      properties:
        serving: {type: boolean}
        serverId: {type: integer}
        role: {$ref: "#/components/schemas/Role"}
        leader: {type: integer, description: "Server ID of the leader, or -1 if there is none"}
        epoch: {type: integer, format: int64}
        lastZxid: {$ref: "#/components/schemas/Zxid"}
        committedZxid: {$ref: "#/components/schemas/Zxid"}
        lastSnapshotZxid: {$ref: "#/components/schemas/Zxid"}
        journalBytes: {type: integer, format: int64}
        diskFreeBytes: {type: integer, format: int64, description: Free space on the fullest disk}
        readOnly: {type: boolean, description: "The disk is nearly full, and the server rejects writes unless another voter has space"}
        diskHangs: {type: boolean, description: "A journal write has stalled, so this server is not acknowledging writes"}
        pending: {type: integer, description: Writes in flight}
        featureLevel: {type: integer, description: The lowest feature level of all members}
        supportedFeatureLevel: {type: integer, description: The feature level that this server supports}
        membersVersion: {type: integer, description: "Version of the member list, for If-Match"}
        room:
          type: object
          description: Memory usage and limits of this server
          required: [heapBytes, dataBytes, dataBytesMax, clients, clientsMax, httpConnections, httpConnectionsMax, httpWaiting, httpWaitingMax, watchBytes, watchBytesMax, shares]
          properties:
            heapBytes: {type: integer, format: int64}
            dataBytes: {type: integer, format: int64, description: Estimated memory used by znodes}
            dataBytesMax: {type: integer, format: int64, description: "The data limit, derived from the smallest heap in the cluster. Writes that add data are rejected above it"}
            clients: {type: integer, description: Client connections to this server}
            clientsMax: {type: integer}
            httpConnections: {type: integer, description: Open HTTP connections of this server}
            httpConnectionsMax: {type: integer, description: The http.connectionsMax setting}
            httpWaiting: {type: integer, description: Open event streams and long polls}
            httpWaitingMax: {type: integer, description: The http.waitingMax setting}
            watchBytes: {type: integer, format: int64, description: Memory of watches and subscriptions}
            watchBytesMax: {type: integer, format: int64}
            shares: {type: object, additionalProperties: {type: integer, format: int64}, description: "Heap budget in bytes, by purpose"}
        divergences: {type: integer, description: Number of restarts in this process because the data tree diverged from the leader's}
        lastDivergence: {type: [string, "null"], description: Location of the last divergence}
        attention: {type: array, items: {type: string}, description: "Active warnings, one sentence each, as in /readyz?verbose"}
        warnings:
          type: array
          description: The same warnings with their kinds
          items:
            type: object
            required: [kind, message]
            properties:
              kind:
                type: string
                description: >-
                  One of access-token, certificate, clock, deadlock, disk-full, disk-stalled, memory, possible-deadlock, quota,
                  quorum-lost, replication, rollout, server-down, webhook and other. Later versions may add kinds
              message: {type: string}
        sessions: {type: integer}
        nodes: {type: integer}
        dataBytes: {type: integer, format: int64}
        servers:
          type: array
          items: {$ref: "#/components/schemas/Server"}
    Timeline:
      type: object
      required: [events]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        serversSinceMs: {$ref: "#/components/schemas/Moment", description: Start of the period for which server events are available}
        events:
          type: array
          items:
            type: object
            required: [timeMs, kind]
            properties:
              timeMs: {$ref: "#/components/schemas/Moment"}
              kind:
                type: string
                enum: [release, gray, lock, leader, down, up, joined, left, started]
                description: "`gray` has the fields of a GrayEvent. `lock` is a forced release. The last six values are server events"
              server: {type: integer}
              seenBy: {type: array, items: {type: integer}, description: The servers that observed the event}
              namespace: {type: string}
              number: {type: integer, description: The number of the release or gray release}
              changed: {type: integer, description: Number of changed keys}
              keys: {type: array, items: {type: string}, description: "The first three keys of a release, or the first 20 of a gray release"}
              action: {$ref: "#/components/schemas/GrayAction"}
              audience: {$ref: "#/components/schemas/Audience"}
              previousAudience: {$ref: "#/components/schemas/Audience"}
              rollout: {type: integer, description: The rollout that controls the gray release}
              priority: {type: integer}
              release: {type: integer, description: The release that a promotion created}
              zxid: {$ref: "#/components/schemas/Zxid"}
              path: {type: string}
              name: {type: string, description: The lock name}
              session: {$ref: "#/components/schemas/SessionId"}
              owner: {type: string}
              held: {type: boolean, description: "True for a force-release, false if a waiter was removed from the queue"}
              author: {type: string}
              comment: {type: string}
              reason: {type: string}
    Figures:
      type: object
      required: [toMs, stepMs, commits, sessions, waiting]
      properties:
        toMs: {$ref: "#/components/schemas/Moment", description: Time of the last data point}
        stepMs: {type: integer}
        commits: {type: array, items: {type: integer}, description: Transactions per second}
        sessions: {type: array, items: {type: integer}}
        waiting: {type: array, items: {type: integer}, description: Number of lock waiters}
    Server:
      type: object
      required: [serverId, kind, role, state, ackedZxid, signInRequired]
      properties:
        serverId: {type: integer}
        kind: {type: string, enum: [VOTER, OBSERVER, NONE], description: "NONE is a server that replicates from the leader without being a member, for example before it joins"}
        weight: {type: integer, description: Voting weight}
        address: {type: string, description: Peer address}
        clients: {type: [string, "null"], description: "Client address, if known"}
        role: {$ref: "#/components/schemas/Role"}
        state: {type: string, enum: [up, synchronizing, down], description: "down means that this server has no connection to it, or has not received its status for 2 to 3 seconds"}
        ackedZxid: {type: [string, "null"], description: Everything up to this zxid is durable on that server}
        readOnly: {type: boolean, description: The server's disk is nearly full. Absent if not reported}
        diskHangs: {type: boolean, description: A journal write on the server has stalled. Absent if not reported}
        signInRequired: {type: boolean, description: The server reports that it sets client.signInRequired}
        behindSeconds: {type: integer, description: Time by which the server lags behind the committed log. Absent if there is no leader}
        behindTransactions: {type: integer, format: int64, description: Committed transactions that are not yet on the server's disk}
    Members:
      type: object
      required: [version, zxid, changing, members]
      properties:
        version: {type: integer, description: Increases with each membership change. 0 while the initial peers.servers applies}
        zxid: {$ref: "#/components/schemas/Zxid"}
        changing: {type: boolean, description: A membership change is in progress}
        members:
          type: array
          items: {$ref: "#/components/schemas/Server"}
    Member:
      type: object
      required: [address]
      additionalProperties: false
      properties:
        address: {type: string, description: Peer address as host:port}
        kind: {type: string, enum: [VOTER, OBSERVER], description: Defaults to VOTER}
        weight: {type: integer, minimum: 0, maximum: 1000, description: Voting weight. Defaults to 1}
        clients: {type: string, description: "Client address as [host:]port"}
    MemberWithId:
      type: object
      required: [serverId, address]
      properties:
        serverId: {type: integer, minimum: 1, maximum: 254}
        address: {type: string}
        kind: {type: string, enum: [VOTER, OBSERVER], description: Defaults to VOTER}
        weight: {type: integer, minimum: 0, maximum: 1000}
        clients: {type: string}
    Leader:
      type: object
      required: [leader, epoch]
      properties:
        leader: {type: integer}
        epoch: {type: integer, format: int64}
    Sessions:
      type: object
      required: [total, sessions]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        total: {type: integer}
        sessions:
          type: array
          items:
            type: object
            required: [id, timeoutMs, address, application, holds, waits, reads, ephemeralCount, ephemerals]
            properties:
              id: {$ref: "#/components/schemas/SessionId"}
              timeoutMs: {type: integer}
              address: {type: [string, "null"], description: Null if the session is connected to another server}
              user: {type: [string, "null"], description: "The user or access token of the session or lease, if any"}
              connection:
                type: [object, "null"]
                description: The session's connection to any server, as far as this server can determine
                required: [server, address, user]
                properties:
                  server: {type: integer}
                  address: {type: string}
                  user: {type: [string, "null"]}
              renewal:
                type: [object, "null"]
                description: The last renewal of an HTTP lease on any server. Each server tracks up to 10,000 leases
                required: [address, timeMs]
                properties:
                  address: {type: string}
                  timeMs: {type: integer, format: int64, description: "Unix time in milliseconds, from the receiving server's clock"}
              application: {type: string, description: "Application name reported by the client, or empty"}
              owner: {type: string, description: "The client's name as a lock holder, such as `billing@web-1:4711`, or empty"}
              holds: &sessionLocks
                type: array
                items:
                  type: object
                  required: [path, name]
                  properties:
                    path: {type: string}
                    name: {type: string}
              waits: *sessionLocks
              reads: {type: array, items: {type: string}, description: "Subscriptions, as NAMESPACE/PREFIX"}
              ephemeralCount: {type: integer}
              ephemerals:
                type: array
                description: At most 100
                items: {type: string}
    LockPlace:
      type: object
      required: [entry, mode, session, token, sinceMs, owner]
      properties:
        entry: {type: string, description: Name of the entry's znode}
        closesSession: {type: boolean, description: "Present if a forced release closes the session, because a client such as Curator or kazoo would not notice otherwise"}
        mode: {type: string, enum: [MUTEX, READER, WRITER, PERMIT, DELAY], description: "DELAY is the tombstone of a former holder, retained for its lock-delay or minimum hold"}
        minHoldUntilMs: {$ref: "#/components/schemas/Moment", description: "End of the minimum hold, from the leader's clock. Absent if there is none"}
        session: {$ref: "#/components/schemas/SessionId"}
        token: {$ref: "#/components/schemas/Zxid", description: "The fencing token, once the lock is granted"}
        sinceMs: {$ref: "#/components/schemas/Moment", description: "Time at which the entry joined the queue, from the leader's clock"}
        owner: {type: string, description: Owner description reported by the client}
    NewLease:
      type: object
      required: [lease, session, ttlMs]
      properties:
        lease: {type: string, description: "The lease ID, which must be kept secret"}
        session: {$ref: "#/components/schemas/SessionId"}
        ttlMs: {type: integer}
        warning: {type: string, description: "Why lock requests will have to wait. Present only during the pause after a restore"}
    Lease:
      type: object
      required: [session, ttlMs, locks]
      properties:
        session: {$ref: "#/components/schemas/SessionId"}
        ttlMs: {type: integer}
        locks:
          type: array
          description: At most 1000
          items: {$ref: "#/components/schemas/LeasedLock"}
    NamedPlace:
      allOf:
        - $ref: "#/components/schemas/LockPlace"
        - type: object
          required: [path, name]
          properties:
            path: {type: string, description: Path of the znode whose children form the queue}
            name: {type: string}
    LeasedLock:
      allOf:
        - $ref: "#/components/schemas/NamedPlace"
        - type: object
          required: [granted]
          properties:
            granted: {type: boolean, description: False while the lease is waiting}
    LockHold:
      allOf:
        - $ref: "#/components/schemas/NamedPlace"
        - type: object
          required: [ttlMs]
          properties:
            ttlMs: {type: integer, description: TTL of the lease}
    LockHolder:
      allOf:
        - $ref: "#/components/schemas/LockPlace"
        - type: object
          required: [heldSinceMs]
          properties:
            heldSinceMs:
              type: [integer, "null"]
              format: int64
              description: Time of the grant, from the leader's clock. Null if this server did not observe it
    Services:
      type: object
      required: [total, complete, nowMs, services]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        total: {type: integer, description: Total number of matching services}
        complete: {type: boolean, description: False if there are too many znodes to inspect all of them}
        restricted: {type: boolean, description: "Whether ACLs hide any registration, regardless of the filter. Overriding ACLs includes them"}
        nowMs: {$ref: "#/components/schemas/Moment", description: "This server's current time, for computing ages"}
        services:
          type: array
          items:
            type: object
            required: [name, layout, path, count, instances]
            properties:
              name: {type: string}
              layout: {type: string, enum: [CURATOR, DUBBO, GROUP]}
              path: {type: string, description: Path of the znode whose children are the registrations. Identifies the service}
              count: {type: integer, description: Number of instances}
              instances:
                type: array
                description: The oldest instances
                items:
                  type: object
                  required: [address, metadata, sinceMs]
                  properties:
                    address: {type: string, description: "Host and port, preceded by the protocol for Dubbo. Empty if the registration has none"}
                    metadata:
                      type: object
                      description: Up to 100 entries. Values are truncated after 1000 characters
                      additionalProperties: {type: string}
                    session: {type: string, description: ID of the owning session. Absent for a persistent registration}
                    sinceMs: {$ref: "#/components/schemas/Moment", description: Time of the registration}
    Locks:
      type: object
      required: [total, complete, nowMs, knownSinceMs, deadlocks, certainDeadlocks, locks]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        deadlocks: {type: integer, description: "Number of current deadlocks, certain and possible"}
        certainDeadlocks: {type: integer, description: Number of current deadlocks that are certain}
        layout: {type: string, enum: [QUEUE, LEADER_LATCH, EMPTY, UNKNOWN], description: "What is stored at the requested `path`. EMPTY is a free lock; UNKNOWN may be in use by another recipe"}
        total: {type: integer, description: Total number of locks in use}
        complete: {type: boolean, description: False if there are too many locks to inspect all of them}
        nowMs: {$ref: "#/components/schemas/Moment", description: "This server's current time, for computing ages"}
        knownSinceMs: {$ref: "#/components/schemas/Moment", description: Time since which this server has observed grants. An entry without `heldSinceMs` was granted earlier}
        locks:
          type: array
          items:
            type: object
            required: [path, name, kind, held, holders, waiting, queue]
            properties:
              path: {type: string, description: "Path of the znode whose children form the queue, or of the semaphore"}
              name: {type: string}
              kind: {type: string, enum: [LOCK, ELECTION, SEMAPHORE, OTHER]}
              held: {type: integer, description: "Number of holders, or of a semaphore's held permits"}
              holders:
                type: array
                items: {$ref: "#/components/schemas/LockHolder"}
              waiting: {type: integer}
              queue:
                type: array
                description: Waiters in queue order
                items: {$ref: "#/components/schemas/LockPlace"}
    LockHistory:
      type: object
      required: [servers, nowMs, holds, gaps]
      properties:
        servers:
          type: array
          description: ID of the responding server. The CLI lists every server whose history it merged
          items: {type: integer}
        nowMs: {$ref: "#/components/schemas/Moment", description: "This server's current time"}
        next: {type: string, description: Present if there are older holds. Send it as `before`}
        holds:
          type: array
          items: {$ref: "#/components/schemas/RecordedHold"}
        gaps:
          type: array
          description: Periods that overlap the requested one and in which holds may be missing, oldest first
          items: {$ref: "#/components/schemas/LockHistoryGap"}
    RecordedHold:
      type: object
      required: [path, name, kind, mode, owner, session, token, requestedMs, startMs, waitMs, endMs, durationMs, outcome, lost]
      properties:
        path: {type: string}
        name: {type: string}
        kind: {type: string, enum: [LOCK, ELECTION, OTHER]}
        mode: {type: string, enum: [MUTEX, READER, WRITER]}
        owner: {type: string, description: "The client's self-description, which is not verified and may be empty"}
        session: {$ref: "#/components/schemas/SessionId"}
        token: {$ref: "#/components/schemas/Zxid", description: Fencing token}
        requestedMs: {$ref: "#/components/schemas/Moment", description: Time at which the client joined the queue}
        startMs: {type: [integer, "null"], format: int64, description: Time of the grant. Null if this server did not observe it}
        waitMs: {type: [integer, "null"], format: int64, description: Time in the queue. Null if the start is unknown}
        endMs: {type: [integer, "null"], format: int64, description: "Time at which the hold ended. Null for HELD, and an upper bound for UNKNOWN"}
        durationMs: {type: [integer, "null"], format: int64, description: "Hold time, so far for HELD. Null if the start or the end is unknown"}
        outcome: {type: string, enum: [HELD, RELEASED, SESSION_CLOSED, SESSION_EXPIRED, MAX_HOLD, FORCED, REMOVED, UNKNOWN], description: How the hold ended. UNKNOWN means during a gap}
        lost: {type: boolean, description: "True for SESSION_EXPIRED, MAX_HOLD, FORCED and REMOVED"}
    LockHistoryGap:
      type: object
      required: [fromMs, toMs, reason, text]
      properties:
        fromMs: {$ref: "#/components/schemas/Moment", description: "Start of the gap, or 0 if it covers all earlier time"}
        toMs: {$ref: "#/components/schemas/Moment"}
        reason: {type: string, enum: [NOT_OBSERVED, RESTORED, OVERLOADED, WRITE_FAILED, CORRUPT, THINNED, EVICTED, UNSUPPORTED_RECIPE]}
        text: {type: string, description: The reason in words}
    DeadlockedLock:
      type: object
      required: [path, name, token]
      properties:
        path: {type: string}
        name: {type: string}
        token: {$ref: "#/components/schemas/Zxid"}
        entry: {type: string, description: "Name of the waiting entry, which a forced release can remove"}
        closesSession: {type: boolean, description: Present if removing the waiting entry closes its session}
        held: {type: boolean, description: False if the next session does not hold this lock but is a writer queued ahead of this reader}
    Deadlocks:
      allOf:
        - $ref: "#/components/schemas/DeadlocksEvent"
        - type: object
          required: [nowMs]
          properties:
            nowMs: {$ref: "#/components/schemas/Moment"}
    LocksEvent:
      type: object
      description: The data of a `locks` event from /api/v1/locks/events
      required: [changes]
      properties:
        changes: {type: integer, format: int64, description: A value that changes whenever any lock changes}
    ResyncEvent:
      type: object
      description: The data of a `resync` event
      required: [zxid]
      properties:
        zxid: {$ref: "#/components/schemas/Zxid"}
        replaced: {type: boolean, description: True if a backup was restored}
    DeadlocksEvent:
      type: object
      description: The data of a `deadlocks` event from /api/v1/locks/events
      required: [total, deadlocks]
      properties:
        total: {type: integer, description: Deadlocks detected since this server started}
        deadlocks:
          type: array
          items:
            type: object
            required: [sinceMs, certain, text, cycle]
            properties:
              certain: {type: boolean, description: "True if the waiting threads hold the locks and have no timeout; false if other threads of the sessions may still resolve the cycle"}
              sinceMs: {$ref: "#/components/schemas/Moment"}
              text: {type: string}
              cycle:
                type: array
                description: >-
                  Each element holds the lock that the previous one is waiting for. Starts with the longest waiter
                items:
                  type: object
                  required: [session, owner, holds, waitsFor, sinceMs]
                  properties:
                    session: {$ref: "#/components/schemas/SessionId"}
                    owner: {type: string}
                    holds: {$ref: "#/components/schemas/DeadlockedLock"}
                    waitsFor: {$ref: "#/components/schemas/DeadlockedLock"}
                    sinceMs: {$ref: "#/components/schemas/Moment"}
    ForcedRelease:
      type: object
      required: [path, name, entry, token, session, owner, held, author, from, reason, zxid, timeMs]
      properties:
        path: {type: string}
        name: {type: string}
        entry: {type: string}
        token: {$ref: "#/components/schemas/Zxid"}
        session: {$ref: "#/components/schemas/SessionId"}
        owner: {type: string}
        held: {type: boolean, description: "True if the entry held the lock, false if it was waiting"}
        author: {type: string, description: "The author, as reported by the caller"}
        from: {type: string, description: IP address of the request}
        reason: {type: string}
        zxid: {$ref: "#/components/schemas/Zxid"}
        timeMs: {$ref: "#/components/schemas/Moment"}
    Znode:
      type: object
      required: [path, kind, children, stat, data]
      properties:
        next: {$ref: "#/components/schemas/Next"}
        path: {type: string}
        kind: {type: string, enum: [PERSISTENT, EPHEMERAL, CONTAINER]}
        below: {type: integer, description: "Number of descendants, counted up to 10000"}
        acl:
          type: array
          items:
            type: object
            required: [scheme, id, perms]
            properties:
              scheme: {type: string}
              id: {type: string, description: The ID without its password hash}
              perms: {type: string, description: "A subset of cdrwa: create, delete, read, write, administer"}
        children:
          type: array
          items: {type: string}
        data: {type: [string, "null"]}
        encoding: {$ref: "#/components/schemas/Encoding"}
        stat:
          type: object
          required: [czxid, mzxid, pzxid, ctime, mtime, version, cversion, aversion, ephemeralOwner, dataLength, numChildren]
          properties:
            czxid: {$ref: "#/components/schemas/Zxid"}
            mzxid: {$ref: "#/components/schemas/Zxid"}
            pzxid: {$ref: "#/components/schemas/Zxid"}
            ctime: {$ref: "#/components/schemas/Moment"}
            mtime: {$ref: "#/components/schemas/Moment"}
            version: {type: integer}
            cversion: {type: integer}
            aversion: {type: integer}
            ephemeralOwner: {$ref: "#/components/schemas/SessionId"}
            dataLength: {type: integer}
            numChildren: {type: integer}
