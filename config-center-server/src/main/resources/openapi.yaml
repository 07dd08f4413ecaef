openapi: 3.1.0
info:
  title: Latchkey HTTP API
  version: "1"
  summary: Configuration, locks and cluster of a Latchkey ensemble
  description: |
    A *namespace* holds *keys*; a key may have levels, as in `db/url`, which are written with plain slashes. Names are
    percent-encoded UTF-8. Each change of a key is a *version*: 1, 2, 3, going on when the key is deleted and made
    again. Changes can be made conditional on the version that was read (`If-Match`), so that nobody overruns anybody.

    Zxids and session ids are strings, since they don't fit into JavaScript's numbers. Refusals are problems as in
    RFC 9457: `detail` says what is wrong and what to do.

    As long as there are no users, whoever reaches the server may use it; some operations want the administrator's key.
    From the first user on, each request says who sends it: by a token (`Authorization: Bearer`), a name and a password
    (`Basic`), or the cookie of the sign-in page. 401 means that nobody is known by that, 403 that no rule allows it.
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
  - name: health
paths:
  /api/v1/namespaces:
    get:
      tags: [configuration]
      operationId: listNamespaces
      summary: All namespaces, sorted
      parameters:
        - $ref: "#/components/parameters/Consistency"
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
      summary: Make a namespace
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: If-None-Match
          in: header
          description: With this header the answer is 412 if the namespace exists
          schema: {type: string}
        - name: withSettings
          in: query
          description: Whether it gets back the settings, drafts and gray releases with which it was removed, as far as it has no others now
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: The namespace exists already
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Namespace"}
        "201":
          description: Made
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Namespace"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteNamespace
      summary: Remove a namespace that has no keys
      description: Empty folders in it go too. The history of its former keys stays.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: withSettings
          in: query
          description: Whether its settings, drafts and gray releases go too, until they are brought back; otherwise the next namespace of that name has them
          schema: {type: boolean, default: false}
        - name: dryRun
          in: query
          description: Changes nothing, and tells what would go with it; only together with withSettings
          schema: {type: boolean, default: false}
      responses:
        "200":
          description: What would go with it
          content:
            application/json:
              schema:
                type: object
                required: [name, drafts, gray]
                properties:
                  name: {type: string}
                  replacesEarlier: {type: boolean, description: Whether it discards the retained settings of an earlier namespace with this name}
                  drafts: {type: integer, description: How many drafts it has}
                  gray: {type: integer, description: How many gray releases it has}
        "204":
          description: Removed
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/keys:
    get:
      tags: [configuration]
      operationId: listKeys
      summary: Keys in the order of their characters, page by page
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
        - name: after
          in: query
          description: Only keys behind this one; it need not exist
          schema: {type: string}
      responses:
        "200":
          description: A page
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Keys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/deleted:
    get:
      tags: [configuration]
      operationId: listDeletedKeys
      summary: Keys that are deleted and can be brought back by a rollback, the one that was deleted last first
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 10000, default: 100}
      responses:
        "200":
          description: Their deletions; a rollback restores the version before
          content:
            application/json:
              schema: {$ref: "#/components/schemas/DeletedKeys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/changes:
    get:
      tags: [configuration]
      operationId: waitForChange
      summary: Wait for the next change, without an event stream
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: after
          in: query
          description: The `zxid` of the answer before; without it, the answer says where to begin
          schema: {type: string}
        - name: waitMs
          in: query
          schema: {type: integer, minimum: 0, maximum: 60000, default: 0}
      responses:
        "200":
          description: What one transaction has changed; nothing if the time is over
          content:
            application/json:
              schema:
                type: object
                required: [zxid, restart, changes]
                properties:
                  zxid: {$ref: "#/components/schemas/Zxid"}
                  restart: {type: boolean, description: "Too much has happened since: read all values again, then go on from this zxid"}
                  complete: {type: boolean, description: "With these changes, values that were right at `after` are those of this zxid. Otherwise there are more to come, and between them a mixture that never was: read all values again"}
                  changes:
                    type: array
                    items: {$ref: "#/components/schemas/Change"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/delivery:
    get:
      tags: [configuration]
      operationId: getDelivery
      summary: Whether a change has arrived at the applications that follow its keys
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: zxid
          in: query
          description: Of the change, as the answer to it has it; without it, the last change
          schema: {type: string}
        - name: known
          in: query
          description: The `revision` of the answer before; with `waitMs`, the next one waits for something new
          schema: {type: string}
        - name: waitMs
          in: query
          schema: {type: integer, minimum: 0, maximum: 60000, default: 0}
      responses:
        "200":
          description: What has become of it at each client
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Delivery"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/clients:
    get:
      tags: [configuration]
      operationId: listFollowers
      summary: All clients that follow something in a namespace, and whether each has its last change
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The clients; `pending` are those that lack a change
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Followers"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/keys/{key}:
    get:
      tags: [configuration]
      operationId: getKey
      summary: A value and the revision that set it
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Raw"
        - $ref: "#/components/parameters/KnownVersions"
        - $ref: "#/components/parameters/At"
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
      summary: Set a value
      description: The body is the value, byte for byte, of at most 1,000,000 bytes. Missing folders, and the namespace, are made.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
        - $ref: "#/components/parameters/Check"
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": &changed
          description: The key has a new version; or its old one, if the value is the same
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Written"}
        "201": &made
          description: The key is new, or was made again
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Written"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteKey
      summary: Remove a key
      description: Its versions stay and can be restored. If other keys lie below it, only its value is removed.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
      responses:
        "200": &deleted
          description: Removed; the deletion is a version too
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Change"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/history/{key}:
    get:
      tags: [configuration]
      operationId: getHistory
      summary: The kept versions of a key, newest first, or one of them with its value
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/Version"
      responses:
        "200": &history
          description: The versions, or the one that was asked for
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
      summary: Set the value of an earlier version again, as a new version
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
      requestBody: {$ref: "#/components/requestBodies/Rollback"}
      responses:
        "200": *changed
        "201": *made
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/value:
    get:
      tags: [configuration]
      operationId: getValue
      summary: As getKey, with the key in the query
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
      summary: As putKey, with the key in the query
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/KeyInQuery"
        - $ref: "#/components/parameters/IfMatch"
        - $ref: "#/components/parameters/IfNoneMatch"
        - $ref: "#/components/parameters/Author"
        - $ref: "#/components/parameters/Comment"
        - $ref: "#/components/parameters/Check"
      requestBody: {$ref: "#/components/requestBodies/Value"}
      responses:
        "200": *changed
        "201": *made
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: deleteValue
      summary: As deleteKey, with the key in the query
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
      summary: As getHistory, with the key in the query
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
      summary: As rollbackKey, with the key in the query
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
      summary: All keys below a prefix with their values, as they are or as they were
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - $ref: "#/components/parameters/At"
        - name: prefix
          in: query
          description: What the keys begin with
          schema: {type: string}
        - name: after
          in: query
          description: The last key of the page before
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 100000, default: 10000}
        - name: partly
          in: query
          description: "With `at`, 1: keys whose history does not reach back so far are named in `unknown`, in place of a refusal"
          schema: {type: integer, minimum: 0, maximum: 1, default: 0}
      responses:
        "200":
          description: The keys in order, with at most 16,000,000 bytes of values
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Values"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/releases:
    get:
      tags: [releases]
      operationId: listReleases
      summary: What was changed together, the newest first
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
        - name: before
          in: query
          description: Only releases with lower numbers
          schema: {type: integer, minimum: 1}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 50}
      responses:
        "200":
          description: Releases that changed something the sender may read
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Releases"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [releases]
      operationId: publishRelease
      summary: Change several keys, all or none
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
              description: With either `changes` or `drafts`
              properties:
                author: {type: string, maxLength: 200}
                comment: {type: string, maxLength: 2000}
                changes:
                  type: array
                  minItems: 1
                  items: {$ref: "#/components/schemas/WantedChange"}
                drafts:
                  description: Whose drafts to publish; true for all
                  oneOf:
                    - {type: boolean, const: true}
                    - {type: array, minItems: 1, items: {type: string}}
                    - {type: array, minItems: 1, description: "The same in the versions that the sender has looked at", items: {$ref: "#/components/schemas/SeenDraft"}}
                dryRun: {type: boolean, default: false, description: "Change nothing, and answer as if all was so already; or with what would be refused"}
                override: &override {type: boolean, default: false, description: Past the review of the namespace; takes the right to administer it and a comment}
      responses: &released
        "200":
          description: There is no new release, since all was so already, or since `gray` has begun
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Unreleased"}
        "201":
          description: The new release
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Release"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/releases/{release}:
    get:
      tags: [releases]
      operationId: getRelease
      summary: What a release changed, with the values before and after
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
      summary: Give the keys that a release changed their values from before it, as a new release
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
                author: {type: string, maxLength: 200}
                comment: {type: string, maxLength: 2000}
                force: {type: boolean, default: false, description: Also keys that were changed again since}
                split: &split
                  type: boolean
                  default: false
                  description: >-
                    Publish only the keys that fit into one release instead of failing, and skip keys that already have the target
                    value. Repeat the request while the response has `more`.
                override: *override
      responses: *released
  /api/v1/namespaces/{namespace}/gray:
    get:
      tags: [releases]
      operationId: listGrayReleases
      summary: Changes that only some applications have, with what has become of them there
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: Those that have something the sender may read; of two with the same key, the first counts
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
      summary: Give some applications other values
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
                    author: {type: string, maxLength: 200}
                    comment: {type: string, maxLength: 2000}
                    priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: "Of two with the same key, the greater counts"}
                    dryRun: {type: boolean, default: false, description: Only tell which connected clients would get it}
                    override: *override
                    changes:
                      type: array
                      minItems: 1
                      items: {$ref: "#/components/schemas/WantedChange"}
      responses:
        "200":
          description: Who would get it
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayPreview"}
        "201":
          description: It has begun
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayRelease"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/gray/{number}:
    get:
      tags: [releases]
      operationId: getGrayRelease
      summary: A gray release with the values that its applications have, and those of all others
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
      summary: Give a gray release to more applications, or to fewer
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
          description: As it is now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/GrayRelease"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [releases]
      operationId: abortGrayRelease
      summary: End it; all applications have again what is published
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/GrayNumber"
      responses:
        "204": {description: It is over}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/gray/{number}/promote:
    post:
      tags: [releases]
      operationId: promoteGrayRelease
      summary: Publish it for everybody, as one release, and end it
      description: >-
        Refused with changed-since if others have published one of its keys since it began, unless `versions` tells that the sender
        has seen that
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
                author: {type: string, maxLength: 200}
                comment: {type: string, maxLength: 2000}
                override: *override
                versions:
                  type: object
                  additionalProperties: {type: integer, minimum: 0}
                  description: "By key, the version that is live as the sender has seen it, 0 for none; of others, the one when it began"
                force: {type: boolean, default: false, description: Also replace what others have published since}
      responses: *released
  /api/v1/namespaces/{namespace}/restore:
    post:
      tags: [releases]
      operationId: restoreNamespace
      summary: Give all keys the values that they had at a moment, or some of them, as a new release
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
                author: {type: string, maxLength: 200}
                comment: {type: string, maxLength: 2000}
                at: {type: string, description: "As the query parameter `at`"}
                versions:
                  type: object
                  minProperties: 1
                  additionalProperties: {type: integer, minimum: 0}
                  description: >-
                    Restores these keys alone, and nothing if one of them is not live any more in the version given here, 0 for none
                split: *split
                override: *override
      responses: *released
  /api/v1/namespaces/{namespace}/preflight:
    post:
      tags: [releases]
      operationId: preflight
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
                author: {type: string, maxLength: 200}
                comment: {type: string, maxLength: 2000}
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
                required: [releases, changed, memoryBytes, irreversible, warnings]
                properties:
                  releases: {type: integer, description: The number of releases that it would publish}
                  changed: {type: integer, description: The number of keys that it would change}
                  memoryBytes: {type: integer, format: int64, description: The growth of the data in memory}
                  irreversible: {type: array, items: {type: string}, description: What an undo would not restore}
                  warnings: {type: array, items: {type: string}, description: Limits that would have to be raised for an undo}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/drafts:
    get:
      tags: [releases]
      operationId: listDrafts
      summary: Values that are proposed, and not live
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200":
          description: The drafts for keys that the sender may read
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Drafts"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/drafts/{key}:
    get:
      tags: [releases]
      operationId: getDraft
      summary: A draft, with the value that is live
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
      summary: Propose a value; this ends an approval
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - name: deletion
          in: query
          allowEmptyValue: true
          description: Proposes to delete the key; the body is ignored
          schema: {type: string}
        - name: base
          in: query
          description: The version of the key that the draft was made from, 0 for none. Otherwise the present one
          schema: {type: integer, minimum: 0}
        - name: first
          in: query
          description: >-
            Who gets the value first when the draft is published: a FirstAudience as JSON, like `{"percent": 10}`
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
      summary: Throw a draft away
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/IfMatch"
      responses:
        "204": {description: It is gone}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/editors/{key}:
    put:
      tags: [configuration]
      operationId: openKey
      summary: Say that one has a key open to change it, and hear who else has
      description: To be repeated every few seconds; who is silent for a minute has gone. Nothing is stored.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Window"
        - $ref: "#/components/parameters/Author"
      responses:
        "200":
          description: The others; a name is empty if nobody has signed in there or given a name
          content:
            application/json:
              schema: {type: object, required: [others], properties: {others: {type: array, items: {type: string}}}}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [configuration]
      operationId: closeKey
      summary: Say that one has closed it
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - $ref: "#/components/parameters/Key"
        - $ref: "#/components/parameters/Window"
      responses:
        "204": {description: The others hear it}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/approvals:
    post:
      tags: [releases]
      operationId: approveDrafts
      summary: Approve drafts of others, in the versions that were looked at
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
                  items:
                    type: object
                    required: [key, version]
                    properties:
                      key: {type: string}
                      version: {type: integer, minimum: 1, description: Of the draft}
      responses:
        "200":
          description: They can be published, unless the answer says what is missing
          content:
            application/json:
              schema:
                type: object
                required: [approved]
                properties:
                  approved: {type: integer}
                  missing: {type: string, description: "For people: which of them need another person's approval, since a program wrote them"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/settings:
    get:
      tags: [configuration]
      operationId: getNamespaceSettings
      summary: Description, reviews, and how much history is kept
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
      summary: Change the settings; what is left out gets its default, except for reviews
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
      summary: What keys hold beside what their names tell, and what happens to other values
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
      summary: Set the formats and schemas; what is left out is gone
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
  /api/v1/search:
    get:
      tags: [configuration]
      operationId: searchKeys
      summary: Keys of all namespaces that have some words
      description: >-
        Each word must be in the key with its namespace, in its value, or in the comment of its newest version; the case of
        letters doesn't matter
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: q
          in: query
          required: true
          description: The words, with spaces between them
          schema: {type: string, minLength: 1, maxLength: 500}
        - name: after
          in: query
          description: The `next` of the answer before
          schema: {type: string}
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 50}
      responses:
        "200":
          description: What was found within a second
          content:
            application/json:
              schema: {$ref: "#/components/schemas/FoundKeys"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/namespaces/{namespace}/events:
    get:
      tags: [configuration]
      operationId: followNamespace
      summary: The changes of a namespace, as they are committed
      description: |
        Server-sent events. Their data are JSON: of `put` a `PutEvent`, of `delete` a `Change`, of `resync` a `ResyncEvent`,
        and of `refused`, the last one for somebody who may not read any more, a `Problem`. The id is the zxid: all that
        happened up to it has been told. A client that comes back with `Last-Event-ID` gets the newest change of each key
        that has changed meanwhile; or `resync`, if that is not known any more: then read everything again, and the stream
        is complete from there on. A client that reads too slowly also gets only the newest change of each key. Without
        `Last-Event-ID` the stream begins with what comes next; read the keys once it is open. At least every 15 seconds
        something is sent. The namespace need not exist yet, and the stream stays open while the server has no leader.
      parameters:
        - $ref: "#/components/parameters/Namespace"
        - name: Last-Event-ID
          in: header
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
      summary: Other clusters that an administrator has named by http.otherClusters
      responses:
        "200":
          description: Their names, each with the address of its admin UI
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
      summary: Read at another cluster
      description: |
        Passed on to another cluster: `namespaces`, and all below it but event streams, as described there; `sign-in`,
        `sign-out` and `me`, as below `/api/v1/access`. The cookie of a sign-in counts at that cluster alone; header
        `Latchkey-Cluster-Token` has a token of that cluster instead. Without a sign-in there, the answer is 401 with the
        type `sign-in-there`; 502 if that cluster does not answer.
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}}
        - {name: operation, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The answer of that cluster, whatever its status
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: putToOtherCluster
      summary: Change something at another cluster
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}}
        - {name: operation, in: path, required: true, schema: {type: string}}
      requestBody:
        content:
          "*/*": {}
      responses:
        "200":
          description: The answer of that cluster, whatever its status
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: postToOtherCluster
      summary: Publish at another cluster, or sign in there
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}}
        - {name: operation, in: path, required: true, schema: {type: string}}
      requestBody:
        content:
          application/json: {}
      responses:
        "200":
          description: The answer of that cluster, whatever its status
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: deleteAtOtherCluster
      summary: Delete something at another cluster
      parameters:
        - {name: cluster, in: path, required: true, schema: {type: string}}
        - {name: operation, in: path, required: true, schema: {type: string}}
      responses:
        "200":
          description: The answer of that cluster, whatever its status
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster:
    get:
      tags: [cluster]
      operationId: getCluster
      summary: Who leads, and the state of the servers; answered also without a leader
      responses:
        "200":
          description: As this server sees it
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Cluster"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/ports:
    get:
      tags: [cluster]
      operationId: getPorts
      summary: Where this server speaks ZooKeeper's protocol
      responses:
        "200":
          description: -1 for a port that there is not
          content:
            application/json:
              schema:
                type: object
                required: [client, clientTls]
                properties:
                  client: {type: integer}
                  clientTls: {type: integer, description: by TLS}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/timeline:
    get:
      tags: [cluster]
      operationId: getTimeline
      summary: What has happened, the newest first
      description: >-
        Releases and locks that were taken away, as long as their records are kept; what happened to servers, as they have
        noticed it themselves and told each other, since `serversSinceMs`. Only what the sender may read.
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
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
      summary: A few figures of the last six hours, as this server has measured them since its start
      responses:
        "200":
          description: One number for each step, the oldest first
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Figures"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/members:
    get:
      tags: [cluster]
      operationId: listMembers
      summary: Who belongs to the cluster
      parameters:
        - $ref: "#/components/parameters/Consistency"
      responses:
        "200": &members
          description: The members as this server sees them
          headers:
            ETag: {$ref: "#/components/headers/Version"}
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Members"}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [cluster]
      operationId: changeMembers
      summary: Add servers, remove servers, or both in one step
      description: |
        Answered when the change is done: removed servers may be switched off then. A server that
        is to get a vote must run and be up to date (409 `members-not-ready`).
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
                  items: {$ref: "#/components/schemas/MemberWithId"}
                remove:
                  type: array
                  items: {type: integer, minimum: 1, maximum: 254}
      security: [{adminKey: []}, {}]
      responses:
        "200": *members
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: replaceMembers
      summary: Make these the members, all of them, in one step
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
      summary: Add a server, or change its address, kind or weight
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
      summary: Hand leadership to another server; answered when it serves
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                serverId: {type: integer, minimum: 1, maximum: 254, description: "Without it, the server that is most up to date"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: Who leads now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Leader"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/cluster/backup:
    get:
      tags: [cluster]
      operationId: backup
      summary: Everything, as of one transaction, in a file that `latchkey restore` takes
      description: >-
        Written while the answer is on its way. The file ends with a checksum of all that is before, so one that was cut off
        is told from a whole one: `latchkey backup` looks, other clients should. One at a time; 503 while there is another.
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The file
          headers:
            Latchkey-Zxid:
              description: The last transaction in it
              schema: {type: string, pattern: "^[0-9]+$"}
          content:
            application/octet-stream: {schema: {type: string, format: binary}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/sessions:
    get:
      tags: [cluster]
      operationId: listSessions
      summary: Sessions of the client protocol, at most 1000
      parameters:
        - $ref: "#/components/parameters/Consistency"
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
      summary: End a session; what it holds passes on at once
      parameters:
        - name: session
          in: path
          required: true
          schema: {$ref: "#/components/schemas/SessionId"}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: It has ended}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/memory:
    get:
      tags: [cluster]
      operationId: getMemory
      summary: Show what uses the memory of this server
      responses:
        "200":
          description: The memory usage, in bytes. Lists contain the 100 largest entries that the caller may see.
          content:
            application/json:
              schema:
                type: object
                required: [serverId, heapBytes, dataBytes, dataBytesMax, namespaces, znodes, accounts]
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
                      properties:
                        path: {type: string}
                        bytes: {type: integer, format: int64}
                  accounts:
                    type: array
                    description: Memory that the clients of this server use in addition to the data
                    items:
                      type: object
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
  /api/v1/locks:
    get:
      tags: [cluster]
      operationId: listLocks
      summary: Locks and elections in use, with who holds them and who waits
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: path
          in: query
          description: Only this lock; the list is empty if nobody holds it or waits for it
          schema: {type: string}
        - name: order
          in: query
          description: By name, or the longest queues first
          schema: {type: string, enum: [name, waiting], default: name}
        - name: limit
          in: query
          description: Locks in the answer; times places at most 100000
          schema: {type: integer, minimum: 1, maximum: 1000, default: 1000}
        - name: places
          in: query
          description: Holders, and those who wait, of each lock in the answer
          schema: {type: integer, minimum: 1, maximum: 1000, default: 100}
      responses:
        "200":
          description: The locks
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Locks"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/deadlocks:
    get:
      tags: [cluster]
      operationId: listDeadlocks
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
      summary: Server-sent events when deadlocks or locks change
      description: >-
        Their data are JSON. An event `deadlocks`, with a `DeadlocksEvent`, has all that there are: one comes at once, one
        whenever something has changed. An event `locks`, with a `LocksEvent`, comes at once, and up to four times a second
        when anybody has asked for a lock, got it or given it up; the locks are in `/api/v1/locks`. The last event for
        somebody who may not read any more is `refused`, with a `Problem`. At least every 15 seconds something is sent.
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
      summary: Who has taken locks away from their holders, and why; the newest first, the last 1000 are kept
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: limit
          in: query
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
      summary: Take an entry in a lock's queue away from its owner
      description: >-
        The holder is told that it has lost the lock, and the next one gets it at once. The holder's work goes on
        until it learns of the loss. The same transaction records who did this, and why.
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
                path: {type: string}
                entry: {type: string}
                token: {$ref: "#/components/schemas/Zxid"}
                reason: {type: string, minLength: 1, maxLength: 500}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: It is done
          content:
            application/json:
              schema: {$ref: "#/components/schemas/ForcedRelease"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/leases:
    post:
      tags: [locks]
      operationId: openLease
      summary: Make a lease, in whose name locks are held
      description: >-
        A lease is a session, like those of ZooKeeper's clients, and ends when it was not kept alive for ttlMs. Its id
        is a secret: everybody who knows it can use the lease, on any server.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [ttlMs]
              properties:
                ttlMs: {type: integer, description: "Within the servers' session timeouts, 4000 to 40000 by default"}
      responses:
        "201":
          description: Made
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
      summary: What a lease holds and waits for
      description: This does not keep the lease alive.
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
      summary: End a lease and give all its locks back
      parameters:
        - $ref: "#/components/parameters/Lease"
      responses:
        "204":
          description: Ended
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/leases/{lease}/keep-alive:
    put:
      tags: [locks]
      operationId: keepLeaseAlive
      summary: Keep a lease alive for another ttlMs
      description: >-
        Count this time from the moment when you sent the request, and check that the answer still lists your locks:
        an operator may have taken one away.
      parameters:
        - $ref: "#/components/parameters/Lease"
      responses:
        "200":
          description: The lease was alive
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
      summary: Take a lock, or wait for it
      description: >-
        While it waits, the lease is kept alive. A request that is repeated with the same attempt has its effect once. The
        entry of a client that hangs up is kept for 5 s for the same attempt to come back, here or at another server.
      parameters:
        - $ref: "#/components/parameters/Lock"
      requestBody: {$ref: "#/components/requestBodies/Acquire"}
      responses:
        "200": &acquired
          description: The lock is held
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
      summary: Give a lock back
      description: Ends only the hold of this lease with this token. May be repeated.
      parameters:
        - $ref: "#/components/parameters/Lock"
      requestBody: {$ref: "#/components/requestBodies/Release"}
      responses:
        "200": &lockReleased
          description: The lease does not hold the lock any more
          content:
            application/json:
              schema:
                type: object
                required: [released]
                properties:
                  released: {type: boolean, description: "false: it had been given back, or lost, before"}
        "409": {$ref: "#/components/responses/WrongToken"}
        "410": {$ref: "#/components/responses/LeaseGone"}
        "503": {$ref: "#/components/responses/Unavailable"}
        "504": {$ref: "#/components/responses/OutcomeUnknown"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/locks/acquire:
    post:
      tags: [locks]
      operationId: acquireLockByQuery
      summary: As acquireLock, with the name in the query
      parameters:
        - $ref: "#/components/parameters/LockInQuery"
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
      summary: As releaseLock, with the name in the query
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
      summary: Lead, or wait for it
      description: "As acquireLock, in the queue of an election: whoever holds it leads, and the token is the epoch."
      parameters:
        - $ref: "#/components/parameters/Election"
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
      summary: Lead no longer, or leave the queue
      description: "As releaseLock."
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
      summary: As campaign, with the name in the query
      parameters:
        - $ref: "#/components/parameters/ElectionInQuery"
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
      summary: As resign, with the name in the query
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
      summary: A znode as ZooKeeper clients see it
      parameters:
        - $ref: "#/components/parameters/Consistency"
        - name: path
          in: query
          schema: {type: string, default: "/"}
      responses:
        "200":
          description: The znode, with at most 1000 of its children
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Znode"}
        default: {$ref: "#/components/responses/Problem"}
    put:
      tags: [cluster]
      operationId: writeZnode
      summary: Make a znode, or replace its data, as a client of ZooKeeper's protocol would
      parameters:
        - &znodePath
          name: path
          in: query
          required: true
          schema: {type: string}
        - name: version
          in: query
          description: Of the data that are replaced; without it, the znode must not exist yet
          schema: {type: integer, minimum: 0}
      requestBody: {$ref: "#/components/requestBodies/Value"}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Done}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [cluster]
      operationId: deleteZnode
      summary: Delete a znode
      parameters:
        - *znodePath
        - name: version
          in: query
          description: Of its data, so that nothing is deleted that somebody has just written
          schema: {type: integer, minimum: 0}
        - name: all
          in: query
          description: Also what lies below it, 10000 znodes at most
          schema: {type: string, enum: ["true", "false"]}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: It is gone}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/tree/copy:
    post:
      tags: [cluster]
      operationId: copyZnode
      summary: Copy a znode with all that lies below it, their data and ACLs, all or none; ephemeral ones are left out
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [from, to]
              properties:
                from: {type: string}
                to: {type: string, description: "Must not exist yet, but what is above it"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: Done
          content:
            application/json:
              schema: {type: object, required: [copied], properties: {copied: {type: integer, description: How many znodes were made}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/tree/watches:
    get:
      tags: [cluster]
      operationId: listWatches
      summary: The sessions that watch a znode at this server
      parameters:
        - name: path
          in: query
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
                  complete: {type: boolean, description: "false if there are so many watches that not all were looked at"}
                  sessions: {type: array, items: {$ref: "#/components/schemas/SessionId"}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/me:
    get:
      tags: [access]
      operationId: whoAmI
      summary: Who sends the request, and whether signing in is required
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
      summary: Change one's own password; all that began with the old one ends, but tokens of applications
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [old, new]
              properties:
                old: {type: string}
                new: {$ref: "#/components/schemas/Password"}
      responses:
        "204": {description: Changed}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/sign-in:
    post:
      tags: [access]
      operationId: signIn
      summary: Sign in by a browser
      description: >-
        Programs need no cookie: they send a token as `Authorization: Bearer`, or a name and a password as `Basic`, with each request.
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [user, password]
              properties:
                user: {type: string}
                password: {type: string}
      responses:
        "200":
          description: Signed in; the cookie says so from now on, for 12 hours at most
          content:
            application/json:
              schema: {type: object, required: [name], properties: {name: {type: string}}}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/sign-out:
    post:
      tags: [access]
      operationId: signOut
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
      summary: Sign in with the company's OpenID Connect provider, by a browser
      responses:
        "302": {description: To the provider}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/callback:
    get:
      tags: [access]
      operationId: endProviderSignIn
      summary: Where the provider sends people back to
      parameters:
        - {name: code, in: query, schema: {type: string}}
        - {name: state, in: query, schema: {type: string}}
        - {name: error, in: query, schema: {type: string}}
        - {name: error_description, in: query, schema: {type: string}}
        - {name: error_uri, in: query, schema: {type: string}}
        - {name: session_state, in: query, schema: {type: string}}
        - {name: iss, in: query, schema: {type: string}}
        - {name: scope, in: query, schema: {type: string}}
        - {name: authuser, in: query, schema: {type: string}}
        - {name: prompt, in: query, schema: {type: string}}
        - {name: hd, in: query, schema: {type: string}}
      responses:
        "200": {description: Signed in; the page moves on}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/users:
    get:
      tags: [access]
      operationId: listUsers
      summary: All users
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
      summary: Make a user, or change one
      description: >-
        What the body leaves out stays as it is. From the first user on everybody has to sign in; that user is an administrator.
        A new password, and being disabled, end all sign-ins of the user; `tokens` in the answer are those of applications that go on.
        Roles and passwords of people of the company's provider can't be changed here.
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}}
        - {name: withTokens, in: query, description: Whether the tokens are revoked too that the user has made for applications, schema: {type: boolean, default: false}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                password: {$ref: "#/components/schemas/Password"}
                roles: {type: array, items: {type: string}}
                disabled: {type: boolean, default: false}
                sasl: {type: boolean, default: false, description: Whether ZooKeeper's clients may sign in by SASL DIGEST-MD5; with a new password only}
                samePersonAs: {type: [string, "null"], description: "Another user who is the same person, or the user's own name if nobody else is; null leaves it to the names"}
                version: {$ref: "#/components/schemas/SeenVersion"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: As the user is now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/User"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [access]
      operationId: removeUser
      summary: Remove a user; tokens that the user has made for applications go on
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}}
        - {name: withTokens, in: query, description: Whether the tokens are revoked too that the user has made for applications, schema: {type: boolean, default: false}}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Removed}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/users/{user}/sign-out:
    post:
      tags: [access]
      operationId: signOutUser
      summary: End all by which a person is signed in, under all names that the person has
      description: >-
        Browsers, personal tokens, and sessions of clients with their locks end at once. Who knows a password, or is let in by the
        company's provider, can sign in again, unless `disable` is true.
      parameters:
        - {name: user, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              properties:
                disable: {type: boolean, default: false, description: Whether the person is let in no more}
                withTokens: {type: boolean, default: false, description: Whether the tokens are revoked too that the person has made for applications}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The users who are this person, as they are now
          content:
            application/json:
              schema: {type: object, required: [users], properties: {users: {type: array, items: {$ref: "#/components/schemas/User"}}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/roles:
    get:
      tags: [access]
      operationId: listRoles
      summary: Roles and their rules
      description: >-
        Administrators see all; others the built-in ones, their own, and those whose rules name only what they may read.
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
      summary: Make a role, or give it other rules
      parameters:
        - {name: role, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}}
      requestBody:
        required: true
        content:
          application/json:
            schema:
              type: object
              additionalProperties: false
              required: [rules]
              properties:
                rules: {type: array, items: {$ref: "#/components/schemas/Rule"}}
                version: {$ref: "#/components/schemas/SeenVersion"}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: As the role is now
          content:
            application/json:
              schema: {$ref: "#/components/schemas/AccessRole"}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
    delete:
      tags: [access]
      operationId: removeRole
      summary: Remove a role that nobody has
      description: >-
        Without its rules, the role `anonymous` allows everybody nearly everything again, so only who may do everything removes them.
      parameters:
        - {name: role, in: path, required: true, schema: {$ref: "#/components/schemas/AccessName"}}
      security: [{adminKey: []}, {}]
      responses:
        "204": {description: Removed}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens:
    get:
      tags: [access]
      operationId: listTokens
      summary: Tokens; administrators see those of all
      description: With parameters, those valid ones alone for which one of them is true.
      parameters:
        - {name: neverExpires, in: query, description: Whether it has no end, schema: {type: boolean, default: false}}
        - {name: unusedDays, in: query, description: For how many days nobody has used it, schema: {type: integer, minimum: 1, maximum: 3650}}
        - {name: makerGone, in: query, description: "Whether its maker was removed or disabled, or not let in by the company's provider for 90 days", schema: {type: boolean, default: false}}
      responses:
        "200":
          description: The tokens, without their texts
          content:
            application/json:
              schema: {type: object, required: [tokens], properties: {tokens: {type: array, items: {$ref: "#/components/schemas/Token"}}}}
        default: {$ref: "#/components/responses/Problem"}
    post:
      tags: [access]
      operationId: makeToken
      summary: Make a token for an application
      description: >-
        It can do no more than its maker. One that is made with the token of an application ends with it; 409 with `longestMs` if it
        should live longer. Somebody has up to 1000 valid tokens for
        applications; of the personal ones the oldest ends when there are more than 100.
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
                roles: {type: array, items: {type: string}}
                personal: {type: boolean, default: false, description: "Whether it signs in the user who makes it, with the present roles of this user; in place of `roles`"}
                apollo: {type: boolean, default: false, description: "Whether `token` of the answer is a secret with which the stock clients of Apollo sign requests of the application `name`. It only reads configuration"}
                expiresInMs: {type: integer, format: int64, minimum: 0, description: "Without it, or with 0, the token lives for the usual time (`http.tokenDays`), at most until the token of its maker ends. `expiresMs` of the answer says until when"}
                neverExpires: {type: boolean, default: false, description: "Whether it lives until it is revoked; in place of `expiresInMs`. Refused where the servers set a longest life (`http.tokenDaysMax`)"}
      responses:
        "201":
          description: Made; only this answer has the text of the token, in `token`
          content:
            application/json:
              schema: {$ref: "#/components/schemas/Token"}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/tokens/{token}:
    delete:
      tags: [access]
      operationId: revokeToken
      summary: Revoke a token and all that were made with it, at once on all servers
      parameters:
        - {name: token, in: path, required: true, description: "Its id, not its text", schema: {type: string}}
      responses:
        "204": {description: Revoked}
        default: {$ref: "#/components/responses/Problem"}
  /api/v1/access/explain:
    get:
      tags: [access]
      operationId: explainAccess
      summary: Whether somebody may do something, and because of which rule
      parameters:
        - {name: who, in: query, description: "A user or the id of a token; without it the sender", schema: {type: string}}
        - {name: verb, in: query, required: true, schema: {type: string, enum: [read, write, lock, administer]}}
        - {name: target, in: query, required: true, description: "As `orders/pool.max`, `lock:orders/17`, `election:scheduler`, `path:/app` or `server`", schema: {type: string}}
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
      summary: Who did what; the newest first
      parameters:
        - {name: since, in: query, description: In ms since 1970, schema: {type: integer, format: int64}}
        - {name: until, in: query, description: In ms since 1970, schema: {type: integer, format: int64}}
        - {name: who, in: query, schema: {type: string}}
        - {name: action, in: query, description: "As the records name it, like `delete`", schema: {type: string}}
        - {name: key, in: query, description: "A namespace or a key, like `orders/pool.max`, with what lies below it, its approvals, settings and gray releases", schema: {type: string}}
        - {name: target, in: query, description: "As the records name it, like `config:orders/pool.max`", schema: {type: string}}
        - {name: limit, in: query, schema: {type: integer, minimum: 1, maximum: 10000, default: 100}}
      security: [{adminKey: []}, {}]
      responses:
        "200":
          description: The records
          content:
            application/json:
              schema: {type: object, required: [records], properties: {records: {type: array, items: {$ref: "#/components/schemas/AuditRecord"}}}}
        "401": {$ref: "#/components/responses/AdminKeyRequired"}
        default: {$ref: "#/components/responses/Problem"}
  /livez:
    get:
      tags: [health]
      operationId: getLive
      summary: Whether the process answers
      responses:
        "200":
          description: It does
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
      summary: Whether the server serves
      parameters:
        - $ref: "#/components/parameters/Verbose"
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
      summary: As /readyz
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
      summary: Figures of this server and of all locks, for Prometheus
      responses:
        "200":
          description: Prometheus' text format
          content:
            text/plain: {}
        default: {$ref: "#/components/responses/Problem"}
  /commands:
    get:
      tags: [health]
      operationId: listCommands
      summary: Links to the commands of ZooKeeper's admin server
      responses:
        "200":
          description: A list for browsers
          content:
            text/html: {}
        default: {$ref: "#/components/responses/Problem"}
  /commands/{command}:
    get:
      tags: [health]
      operationId: runCommand
      summary: What ZooKeeper's admin server answers to this command
      description: For an unknown command, or if the server does not serve, the answer has an `error`, with status 200.
      parameters:
        - name: command
          in: path
          required: true
          schema: {type: string}
          example: monitor
        - name: traceMask
          in: query
          description: For `set_trace_mask`
          schema: {type: integer, format: int64}
      responses:
        "200":
          description: The answer; what is in it depends on the command
          content:
            application/json:
              schema:
                type: object
                required: [command, error]
                properties:
                  command: {type: string}
                  error: {type: [string, "null"]}
        default: {$ref: "#/components/responses/Problem"}
  /openapi.yaml:
    get:
      tags: [health]
      operationId: getOpenApi
      summary: This document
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
        The key that `http.adminKeyFile` names, else `admin.key` in the server's data directory. With
        `http.adminKeyRequired: false` a server takes these operations from everybody
  parameters:
    Window:
      name: window
      in: query
      required: true
      description: A random number, the same for as long as the window is open
      schema: {type: string, pattern: "^[0-9a-f]{16}$"}
    Namespace:
      name: namespace
      in: path
      required: true
      schema: {type: string}
    Key:
      name: key
      in: path
      required: true
      description: One or more levels; the slashes between them are sent as they are, or as %2F
      schema: {type: string}
    Lease:
      name: lease
      in: path
      required: true
      description: As it was given by POST /api/v1/leases
      schema: {type: string}
    Lock:
      name: lock
      in: path
      required: true
      description: One or more levels; the slashes between them are sent as they are, or as %2F. At most 512 characters and 32 levels
      schema: {type: string}
    Election:
      name: election
      in: path
      required: true
      description: As the name of a lock
      schema: {type: string}
    ElectionInQuery:
      name: election
      in: query
      required: true
      description: As the name of a lock
      schema: {type: string}
    KeyInQuery:
      name: key
      in: query
      required: true
      description: One or more levels, with slashes between them
      schema: {type: string}
    LockInQuery:
      name: lock
      in: query
      required: true
      description: One or more levels, with slashes between them. At most 512 characters and 32 levels
      schema: {type: string}
    At:
      name: at
      in: query
      description: |
        As it was then: the number of a release, a zxid, or a time like 2026-11-27T18:30:00Z. 410 if the history does not
        reach back so far
      schema: {type: string}
    Release:
      name: release
      in: path
      required: true
      schema: {type: integer, minimum: 1}
    GrayNumber:
      name: number
      in: path
      required: true
      schema: {type: integer, minimum: 1}
    Raw:
      name: raw
      in: query
      allowEmptyValue: true
      description: The value alone, without JSON around it; the same as with Accept text/plain
      schema: {type: string}
    KnownVersions:
      name: If-None-Match
      in: header
      description: Versions in quotes; if it is still one of them, the answer is 304
      schema: {type: string}
    Version:
      name: version
      in: query
      description: Only this version, with its value
      schema: {type: integer, minimum: 1}
    Consistency:
      name: consistency
      in: query
      description: |
        `local` answers from this server, which may be a little behind; `linearizable` waits until it has all that was
        committed anywhere before
      schema: {type: string, enum: [local, linearizable], default: local}
    Verbose:
      name: verbose
      in: query
      allowEmptyValue: true
      schema: {type: string}
    ServerId:
      name: serverId
      in: path
      required: true
      schema: {type: integer, minimum: 1, maximum: 254}
    MembersIfMatch:
      name: If-Match
      in: header
      description: Versions in quotes, one of which the members must have
      schema: {type: string}
    IfMatch:
      name: If-Match
      in: header
      description: Versions in quotes, one of which the key must have; or `*`, it must exist
      schema: {type: string}
    IfNoneMatch:
      name: If-None-Match
      in: header
      description: "`*`: the key must not exist"
      schema: {type: string, const: "*"}
    Author:
      name: Latchkey-Author
      in: header
      description: Who changes, percent-encoded UTF-8, at most 200 characters
      schema: {type: string}
    RequiredAuthor:
      name: Latchkey-Author
      in: header
      required: true
      description: Who does it, percent-encoded UTF-8, at most 200 characters, not blank
      schema: {type: string}
    Comment:
      name: Latchkey-Comment
      in: header
      description: Why, percent-encoded UTF-8, at most 2000 characters
      schema: {type: string}
    Check:
      name: Latchkey-Check
      in: header
      description: What happens to values that are not what their keys say, if not as the namespace has it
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
              version: {type: integer, minimum: 1}
              author: {type: string, maxLength: 200}
              comment: {type: string, maxLength: 2000}
    Acquire:
      required: true
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [lease]
            properties:
              lease: {type: string}
              attempt: {type: string, minLength: 1, maxLength: 100, description: "New for each hold, the same when a request is repeated"}
              waitMs: {type: integer, minimum: 0, maximum: 50000, default: 0, description: "0: only if it is free"}
              shared: {type: boolean, default: false, description: Others may hold the lock at the same time if theirs are shared too}
              owner: {type: string, description: "Who it is, for others to see; at most 200 bytes of UTF-8"}
    Release:
      required: true
      content:
        application/json:
          schema:
            type: object
            additionalProperties: false
            required: [lease, token]
            properties:
              lease: {type: string}
              token: {$ref: "#/components/schemas/Zxid"}
  headers:
    Version:
      description: The version in quotes
      schema: {type: string}
  responses:
    Problem:
      description: A refusal
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Unchanged:
      description: The key still has one of the versions in If-None-Match
    LeaseGone:
      description: >-
        `lease-gone`: the lease has ended, and all its locks with it; or there never was one of that id
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Held:
      description: >-
        `held`: others have the lock, and nothing is left of this request; `conflict`: the entry in the queue was taken away,
        or the name can't be that of a lock
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    WrongToken:
      description: >-
        `wrong-token`: the lease holds the lock by another token, or the token is another lease's; nothing was changed
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    Unavailable:
      description: >-
        `not-serving`, `read-only` or `overloaded`: repeat it later or at another server, an acquire with the same `attempt`
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    OutcomeUnknown:
      description: >-
        `outcome-unknown`: it may have been done or not; repeat it, an acquire with the same `attempt`
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
    AdminKeyRequired:
      description: The administrator's key is missing or wrong
      headers:
        WWW-Authenticate:
          schema: {type: string}
      content:
        application/problem+json:
          schema: {$ref: "#/components/schemas/Problem"}
  schemas:
    AccessName: {type: string, maxLength: 100, description: "Letters, digits and . _ @ + -, the first a letter or digit"}
    Password: {type: string, minLength: 8, maxLength: 1000}
    Rule: {type: string, description: "A verb and a target, as `read orders/`, `lock orders/`, `lock election:scheduler`, `write path:/app`"}
    Identity:
      type: object
      required: [signInRequired, provider, signedIn, name, kind, roles]
      properties:
        signInRequired: {type: boolean, description: Whether there are users}
        provider: {type: boolean, description: Whether people can sign in with the company's provider}
        signedIn: {type: boolean}
        name: {type: [string, "null"]}
        kind: {type: string, enum: [ANYBODY, NOBODY, USER, TOKEN, ADMIN_KEY]}
        roles: {type: array, items: {type: string}}
    User:
      type: object
      required: [name, roles, disabled, hasPassword, sasl]
      properties:
        name: {type: string}
        roles: {type: array, items: {type: string}}
        disabled: {type: boolean}
        hasPassword: {type: boolean}
        sasl: {type: boolean}
        version: {$ref: "#/components/schemas/SeenVersion"}
        provider: {type: [string, "null"], description: The company's provider that lets this person in; null for users who were made here}
        tokens:
          type: array
          description: Valid tokens that the user has made for applications; they go on when the user is disabled or removed
          items: {type: object, required: [id, name], properties: {id: {type: string}, name: {type: string}}}
        samePersonAs: {type: [string, "null"], description: What an administrator has said}
        samePerson: {type: array, items: {type: string}, description: All other users who are the same person}
    AccessRole:
      type: object
      required: [name, builtIn, rules]
      properties:
        name: {type: string}
        builtIn: {type: boolean}
        rules: {type: array, items: {$ref: "#/components/schemas/Rule"}}
        version: {$ref: "#/components/schemas/SeenVersion"}
    Token:
      type: object
      required: [id, name, user, roles, madeBy, madeMs, expiresMs]
      properties:
        id: {type: string}
        name: {type: string}
        user: {type: [string, "null"], description: Whom it signs in; null for an application}
        roles: {type: array, items: {type: string}}
        madeBy: {type: string}
        endsWith: {type: [string, "null"], description: Id of the token that it was made with and ends with}
        madeMs: {type: integer, format: int64}
        expiresMs: {type: [integer, "null"], format: int64, description: "Of people of the company's provider, the end of their own tokens moves with each sign-in there"}
        expired: {type: boolean, description: Whether it lets nobody in any more; 30 days later it leaves the list}
        lastUsedMs: {type: [integer, "null"], format: int64, description: "Only in lists: the day (UTC) on which it was used last, as its beginning"}
        unusedDays: {type: integer, description: "Only in lists: for how many days nobody has used it, as far as the servers know"}
        makerGone: {type: boolean, description: "Only in lists: whether its maker is gone"}
        limited: {type: boolean, description: "Only in the answer that makes it: whether it can't live longer because the token that has made it ends then"}
        token: {type: string, description: Only in the answer that makes it}
    Decision:
      type: object
      required: [who, verb, target, allowed, some, because]
      properties:
        who: {type: string}
        verb: {type: string}
        target: {type: string}
        allowed: {type: boolean, description: For the target and all below it}
        some: {type: boolean, description: For something at or below the target}
        because: {type: string}
    AuditRecord:
      type: object
      required: [timeMs, who, from, door, action, target, result, detail, zxid]
      properties:
        timeMs: {type: integer, format: int64}
        who: {type: string}
        from: {type: string}
        door: {type: string}
        action: {type: string}
        target: {type: string}
        result: {type: string}
        detail: {type: string, description: "What exactly has changed, without secrets, as roles viewer -> admin"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        number: {type: integer, format: int64, description: "Its place in the trail: numbers have no gap"}
        kind: {type: string, description: "Records of one kind push each other out: administration, namespaces, changes, sign-ins, reads"}
        keys: {type: array, items: {type: string}, description: "Of a large release: the keys, while target is their namespace with a slash"}
        way: {type: string, description: "The way in, more exactly than door: UI, HTTP API, client port, Nacos, Apollo, Spring"}
        says: {type: string, description: "What the client said of itself, like its User-Agent. Nobody has proved it"}
    Problem:
      type: object
      required: [type, title, status, detail]
      properties:
        type: {type: string, description: A name for programs}
        title: {type: string}
        status: {type: integer}
        detail: {type: string, description: What is wrong and what to do}
        version: {type: integer, description: "With 412: the version of the key now, 0 if there is none"}
        keyFile: {type: string, description: "With 401: where the key is, on the server's machine, if the server has made it"}
        holder: {$ref: "#/components/schemas/LockPlace", description: "With held: the first of those who hold the lock"}
        waiting: {type: integer, description: "With held: how many wait"}
        keys:
          type: array
          description: "With changed-since: the keys that others have changed, and their versions now, 0 if deleted"
          items: {type: object, required: [key, version], properties: {key: {type: string}, version: {type: integer}}}
        findings: {$ref: "#/components/schemas/Findings", description: "With malformed: each value that was refused"}
        longestMs: {type: integer, format: int64, description: "When a token should live too long: how long it can"}
    Ready:
      type: object
      required: [ready]
      properties:
        ready: {type: boolean}
        readOnly: {type: boolean, description: The disk is nearly full and the server takes no writes of its clients}
        diskFreeBytes: {type: integer, format: int64}
        diskHangs: {type: boolean, description: A write to the journal does not end}
        serverId: {type: integer}
        role: {$ref: "#/components/schemas/Role"}
        phase: {type: string}
        leader: {type: integer}
        lastDivergence: {type: [string, "null"], description: "Where the tree differed from the leader's, if the node had to start anew"}
        attention: {type: array, items: {type: string}, description: "What a person should look at, a sentence each, for as long as it lasts; empty if all is well"}
    Zxid:
      type: string
      description: A 64-bit number, in decimal
    SessionId:
      type: string
      description: "0x and hexadecimal digits"
    Moment:
      type: integer
      format: int64
      description: ms since 1970, by the leader's clock
    Encoding:
      type: string
      enum: [utf-8, base64]
      description: How the bytes beside it are written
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
        review: {type: boolean, description: Whether values change by approved drafts only}
    Color:
      type: string
      enum: ["", red, orange, yellow, green, blue, purple]
      description: By which people know a namespace; empty for none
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
              author: {type: string, description: Of the newest version}
              comment: {type: string}
        next:
          type: string
          description: The `after` of the next page; missing on the last
    DeletedKeys:
      type: object
      required: [keys]
      properties:
        keys:
          type: array
          items: {$ref: "#/components/schemas/Change"}
    Audience:
      type: object
      description: Those for whom all of this is true
      properties:
        labels:
          type: object
          additionalProperties: {type: string}
        addresses:
          type: array
          items: {type: string, description: "An address, or a network like 10.1.0.0/16"}
        percent: {type: integer, minimum: 1, maximum: 100, default: 100, description: "Of the instances; a greater number adds some to those that have it"}
    FirstAudience:
      type: object
      description: Who gets a draft first when it is published, those for whom all of this is true; without it, everybody at once
      properties:
        labels:
          type: object
          additionalProperties: {type: string}
        addresses:
          type: array
          items: {type: string, description: "An address, or a network like 10.1.0.0/16"}
        percent: {type: integer, minimum: 1, maximum: 100, default: 100}
        priority: {type: integer, minimum: 0, maximum: 1000, default: 0, description: "Of two with the same key, the greater counts"}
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
          required: [number, priority, author, comment, timeMs, approved, keys, applied, pending, refused, offline, restart, overridden, gray, clients]
          properties:
            number: {type: integer}
            version: {$ref: "#/components/schemas/SeenVersion"}
            warnings: {$ref: "#/components/schemas/Findings"}
            priority: {type: integer}
            author: {type: string}
            comment: {type: string}
            timeMs: {$ref: "#/components/schemas/Moment"}
            approved: {type: boolean, description: "Whether it came from approved drafts, so that it can be promoted where drafts are reviewed"}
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
                required: [key, before, after]
                properties:
                  key: {type: string}
                  outdated: {type: boolean, description: Whether others have published something else since it began}
                  before: {$ref: "#/components/schemas/PublishedValue"}
                  after: {$ref: "#/components/schemas/ProposedValue"}
    Delivery:
      type: object
      required: [namespace, revision, zxid, keys, applied, pending, refused, offline, restart, overridden, gray, latencyMicros, clients]
      properties:
        namespace: {type: string}
        revision: {type: string, description: "Another one after each change of what clients have"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        keys:
          type: array
          description: "What the change has changed, as far as no later change did"
          items:
            type: object
            required: [key, version, kind]
            properties:
              key: {type: string}
              version: {type: integer}
              kind: {type: string, enum: [PUT, DELETE, ROLLBACK]}
        applied: {type: integer, description: Clients that have it}
        pending: {type: integer, description: Clients that are connected and have not said yet that they have it}
        refused: {type: integer, description: Clients that can't use it}
        offline: {type: integer, description: "Clients that were lost in the last ten minutes, and have no successor of the same name"}
        restart: {type: integer, description: Clients that take it when they are started again}
        overridden: {type: integer, description: "Clients in which another source wins, like the command line"}
        unconfirmed: {type: integer, description: "Clients that have bound the value but may still use something built from the previous one. Absent on older servers"}
        gray: {type: integer, description: Clients that have another value by a gray release}
        latencyMicros:
          type: object
          description: From the commit to the receipt of a client; 0 if none is known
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
      required: [namespace, applied, pending, refused, offline, restart, overridden, gray, clients]
      properties:
        namespace: {type: string}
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
    NotInUse:
      type: object
      required: [key, version, reason]
      properties:
        key: {type: string}
        version: {type: integer}
        reason: {type: string}
    DeliveryClient:
      type: object
      required: [application, instance, address, server, labels, prefix, state, sinceMs, zxid, refused, gray, grayValues]
      properties:
        application: {type: string}
        instance: {type: string}
        address: {type: string}
        server: {type: integer, description: "Id of the server at which it is, or was"}
        labels:
          type: object
          additionalProperties: {type: string}
        prefix: {type: string, description: "What the keys begin with that it follows; empty for all"}
        state: {type: string, enum: [applied, pending, refused, offline, restart, overridden, gray, unconfirmed], description: "Later releases may have more"}
        sinceMs: {$ref: "#/components/schemas/Moment", description: "Since when that is so, to a second"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        refused:
          type: array
          items: {$ref: "#/components/schemas/NotInUse"}
        others:
          type: array
          description: "Keys that the request is not about and that the application does not use as they are published either"
          items: {$ref: "#/components/schemas/NotInUse"}
        unconfirmed:
          type: array
          description: "Requested keys whose previous value may still be in use"
          items: {$ref: "#/components/schemas/NotInUse"}
        unread:
          type: array
          description: "Requested keys that nothing in the application has read; a warning that does not affect the state"
          items: {$ref: "#/components/schemas/NotInUse"}
        gray:
          type: array
          description: "The gray releases that are for it"
          items: {type: integer}
        grayValues:
          type: array
          description: "Of the keys in question those of which it has another value, each with the gray release that counts"
          items:
            type: object
            required: [key, release]
            properties:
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
        traceparent: {type: string, description: "The trace of the request that made it, if that had such a header"}
    Change:
      allOf:
        - $ref: "#/components/schemas/Revision"
        - type: object
          required: [namespace, key]
          properties:
            namespace: {type: string}
            key: {type: string}
    Written:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          required: [changed]
          properties:
            changed: {type: boolean, description: "False if the key had this value already, so that there is no new version"}
            warnings: {$ref: "#/components/schemas/Findings"}
    PutEvent:
      allOf:
        - $ref: "#/components/schemas/Change"
        - type: object
          description: The data of an event `put` of a namespace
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
        zxid: {$ref: "#/components/schemas/Zxid", description: Of the last transaction that the answer takes into account}
        entries:
          type: array
          items: {$ref: "#/components/schemas/Entry"}
        next: {type: string, description: The `after` of the next page; missing on the last}
        unknown: {type: array, items: {type: string}, description: Keys of which nobody can say any more what they were}
    WantedChange:
      type: object
      additionalProperties: false
      required: [key]
      description: With one of `value`, `valueBase64` and `delete`
      properties:
        key: {type: string}
        value: {type: string}
        valueBase64: {type: string, format: byte}
        delete: {type: boolean}
        ifVersion: {type: integer, minimum: 0, description: "Only if the key has this version now; 0: only if it does not exist"}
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
                  line: {type: integer, description: "The first line of the value that has one of the words, from 1; 0 if none has"}
                  text: {type: string, description: "That line, else the first, or a part of it"}
        next: {type: string, description: The `after` that goes on; missing if all keys have been looked at}
    NamespaceSettings:
      type: object
      additionalProperties: false
      properties:
        version: {$ref: "#/components/schemas/SeenVersion"}
        description: {type: string, maxLength: 2000}
        color: {$ref: "#/components/schemas/Color"}
        review: {type: boolean, description: "Whether values change by approved drafts only; left out: as it is. It ends when a second person asks for it, or by override"}
        reviewOverlays: {type: boolean, description: "Whether that is so too for namespaces like NS-prod, NS+db and application, which applications of Spring and Apollo read besides; left out: as it is, and true when reviews begin"}
        reviewedBecauseOf: {type: string, description: "The namespace whose reviews count here too, as applications read both; absent if there is none. Ignored in a request"}
        reviewEndAskedBy: {type: string, description: "Who has asked to have less reviewed, until another person does; ignored in a request"}
        reviewEndAsked: {type: boolean, description: "Whether that is to need no reviews at all, and not only none of other namespaces; ignored in a request"}
        override: {type: boolean, description: "In a request: to have less reviewed without a second person; needs a comment"}
        comment: {type: string, description: "In a request: why"}
        releases: {type: integer, minimum: 0, maximum: 10000, description: "How many releases are kept; 0: 1000"}
        releaseDays: {type: integer, minimum: 0, maximum: 36500, description: "After how many days a release goes; 0: never"}
        revisions: {type: integer, minimum: 0, maximum: 10000, description: "How many versions of each key are kept; 0: 100"}
        revisionDays: {type: integer, minimum: 0, maximum: 36500, description: "For how many days a version is kept after the next one came; 0: for ever"}
        nodes: {type: integer, minimum: 0, description: "How many keys and folders there may be; 0: any number"}
        bytes: {type: integer, minimum: 0, description: "How many bytes all values may have together; 0: half of what the servers can hold, history included"}
        auditReads: {type: boolean, description: "Whether the audit trail tells who reads values; if it is left out, it stays as it is"}
    Findings:
      type: array
      description: Values that are not what their keys say; missing if there are none
      items:
        type: object
        required: [key, format, line, column, path, message]
        properties:
          key: {type: string}
          format: {type: string}
          line: {type: integer, description: "From 1; 0 if a schema has found it"}
          column: {type: integer}
          path: {type: string, description: "Where in the document, if a schema has found it"}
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
            What happens to a value that is not what its key says: it is published with a warning, or refused; with
            `everywhere` it is refused to clients of ZooKeeper's protocol too
        keys:
          type: object
          description: "By key; one that ends with * stands for all that begin so, and the longest counts"
          additionalProperties:
            type: object
            additionalProperties: false
            properties:
              format: {type: string, enum: [properties, yaml, json, toml, xml, text, any]}
              schema: {type: object, description: "A JSON Schema, whose references stay within it"}
    Draft:
      type: object
      required: [namespace, key, version, kind, author, comment, timeMs, base, live, outdated, approvedBy]
      properties:
        namespace: {type: string}
        key: {type: string}
        version: {type: integer, description: Of the draft}
        kind: {type: string, enum: [PUT, DELETE]}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
        base: {type: integer, description: The version of the key that it was made from; 0 for none}
        live: {type: integer, description: The version of the key now; 0 for none}
        outdated: {type: boolean, description: "Whether these differ: then it can't be published"}
        byProgram: {type: boolean, description: "Whether it was saved with a token, a certificate alone or the administrator's key; then two people have to approve it"}
        approvalsMissing: {type: integer, description: How many more people have to approve it; 0 where drafts are not reviewed}
        approvedBy: {type: [string, "null"], description: "The names of all who had to, once they have"}
        first: {$ref: "#/components/schemas/FirstAudience"}
        warnings: {$ref: "#/components/schemas/Findings"}
    Drafts:
      type: object
      required: [drafts]
      properties:
        drafts:
          type: array
          items: {$ref: "#/components/schemas/Draft"}
    ProposedValue:
      type: object
      required: [value]
      properties:
        value: {type: [string, "null"], description: Null if there is no such key}
        encoding: {$ref: "#/components/schemas/Encoding"}
    PublishedValue:
      type: object
      required: [value]
      properties:
        value: {type: [string, "null"], description: Null if there is no such key}
        encoding: {$ref: "#/components/schemas/Encoding"}
        version: {type: integer, description: 0 if there is no such key}
        author: {type: string}
        comment: {type: string}
        timeMs: {$ref: "#/components/schemas/Moment"}
    SeenVersion:
      type: integer
      minimum: 0
      description: "How often it was changed; 0 if it never was. A change that sends it back is refused if somebody else was faster"
    SeenDraft:
      type: object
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
        namespace: {type: string}
        changed: {type: integer, const: 0}
        reviewNeeded: {type: boolean, description: "Of a dry run: it would be refused, since the namespace takes approved drafts only"}
        gray: {type: integer, description: "The gray release that has begun, if the drafts said who gets them first"}
        warnings: {$ref: "#/components/schemas/Findings"}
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
        restores: {type: integer, description: The release that a rollback undid or went back to}
        draftedBy: {type: array, items: {type: string}, description: "Who has written the drafts that it has published, as proved by sign-ins; absent without drafts"}
        approvedBy: {type: array, items: {type: string}, description: "Who has approved them; absent if nobody has"}
        changed: {type: integer, description: How many keys the sender may read of those that were changed}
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
              description: The first 20 of them
              items: {$ref: "#/components/schemas/ReleasedKey"}
            more: {type: boolean, description: "With `split`: repeat the request to publish the remaining keys"}
            warnings: {$ref: "#/components/schemas/Findings"}
    ReleasedValue:
      type: object
      required: [version, kept, value]
      properties:
        version: {type: integer, description: 0 if there was none}
        kept: {type: boolean, description: False if the history has lost the value}
        value: {type: [string, "null"], description: Null if there was no such key}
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
      required: [releases]
      properties:
        releases:
          type: array
          items: {$ref: "#/components/schemas/Release"}
        next: {type: integer, description: The `before` of the next page; missing on the last}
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
      required: [serving, serverId, role, leader, epoch, lastZxid, committedZxid, lastSnapshotZxid, journalBytes, diskFreeBytes, readOnly, pending, divergences, lastDivergence, attention, sessions, nodes, dataBytes, servers]
      properties:
        serving: {type: boolean}
        serverId: {type: integer}
        role: {$ref: "#/components/schemas/Role"}
        leader: {type: integer, description: -1 if there is none}
        epoch: {type: integer, format: int64}
        lastZxid: {$ref: "#/components/schemas/Zxid"}
        committedZxid: {$ref: "#/components/schemas/Zxid"}
        lastSnapshotZxid: {$ref: "#/components/schemas/Zxid"}
        journalBytes: {type: integer, format: int64}
        diskFreeBytes: {type: integer, format: int64, description: Room on the disk with the least}
        readOnly: {type: boolean, description: The disk is nearly full and the server takes no writes of its clients}
        diskHangs: {type: boolean, description: "A write to the journal does not end, so this server acknowledges no changes"}
        pending: {type: integer, description: Writes under way}
        featureLevel: {type: integer, description: The lowest feature level of all members}
        supportedFeatureLevel: {type: integer, description: The feature level that this server supports}
        membersVersion: {type: integer, description: "Of the list of members, for If-Match"}
        room:
          type: object
          description: How much more the server's heap can take
          properties:
            heapBytes: {type: integer, format: int64}
            dataBytes: {type: integer, format: int64, description: "What the znodes take in memory, about"}
            dataBytesMax: {type: integer, format: int64, description: "Beyond it, writes that add data are refused: what the smallest heap among the servers can hold"}
            clients: {type: integer, description: Connections of this server}
            clientsMax: {type: integer}
            httpConnections: {type: integer, description: Open HTTP connections of this server}
            httpConnectionsMax: {type: integer, description: The setting http.connectionsMax}
            httpWaiting: {type: integer, description: Open event streams and long polls}
            httpWaitingMax: {type: integer, description: The setting http.waitingMax}
            watchBytes: {type: integer, format: int64, description: Memory of watches and subscriptions}
            watchBytesMax: {type: integer, format: int64}
            shares: {type: object, additionalProperties: {type: integer, format: int64}, description: "Bytes of the heap, by what they are for"}
        divergences: {type: integer, description: How often this process had to start the node anew because its tree differed from the leader's}
        lastDivergence: {type: [string, "null"], description: Where it differed the last time}
        attention: {type: array, items: {type: string}, description: "What a person should look at, a sentence each, for as long as it lasts; as from /readyz?verbose"}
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
        serversSinceMs: {$ref: "#/components/schemas/Moment", description: Since when it is known what happened to the servers}
        events:
          type: array
          items:
            type: object
            required: [timeMs, kind]
            properties:
              timeMs: {$ref: "#/components/schemas/Moment"}
              kind:
                type: string
                enum: [release, lock, leader, down, up, joined, left, started]
                description: "`lock`: one that was taken away; the last six are about a server"
              server: {type: integer}
              seenBy: {type: array, items: {type: integer}, description: The servers that have noticed it}
              namespace: {type: string}
              number: {type: integer, description: Of the release}
              changed: {type: integer, description: How many keys}
              keys: {type: array, items: {type: string}, description: The first three}
              path: {type: string}
              name: {type: string, description: Of the lock}
              session: {$ref: "#/components/schemas/SessionId"}
              owner: {type: string}
              author: {type: string}
              comment: {type: string}
              reason: {type: string}
    Figures:
      type: object
      required: [toMs, stepMs, commits, sessions, waiting]
      properties:
        toMs: {$ref: "#/components/schemas/Moment", description: Of the last number}
        stepMs: {type: integer}
        commits: {type: array, items: {type: integer}, description: Transactions a second}
        sessions: {type: array, items: {type: integer}}
        waiting: {type: array, items: {type: integer}, description: How many wait for locks}
    Server:
      type: object
      required: [serverId, kind, role, state, ackedZxid]
      properties:
        serverId: {type: integer}
        kind: {type: string, enum: [VOTER, OBSERVER, NONE], description: "NONE: follows the leader without being a member; it may be about to join"}
        weight: {type: integer, description: How much its vote counts}
        address: {type: string, description: Where the other servers reach it}
        clients: {type: [string, "null"], description: "Where clients connect, if the members know it"}
        role: {$ref: "#/components/schemas/Role"}
        state: {type: string, enum: [up, synchronizing, down], description: "down: there is no link to it"}
        ackedZxid: {type: [string, "null"], description: Everything up to this zxid is durable on that server}
        readOnly: {type: boolean, description: Its disk is nearly full; missing if it has not said so}
        diskHangs: {type: boolean, description: A write to its journal does not end; missing if it has not said so}
        behindSeconds: {type: integer, description: "For how long it has lacked something that is committed; missing without a leader that tells it"}
        behindTransactions: {type: integer, format: int64, description: Committed transactions that it does not have on its disk}
    Members:
      type: object
      required: [version, zxid, changing, members]
      properties:
        version: {type: integer, description: "Rises with each change; 0 before the first, as long as peers.servers counts"}
        zxid: {$ref: "#/components/schemas/Zxid"}
        changing: {type: boolean, description: A change is under way}
        members:
          type: array
          items: {$ref: "#/components/schemas/Server"}
    Member:
      type: object
      required: [address]
      additionalProperties: false
      properties:
        address: {type: string, description: "host:port where the other servers reach it"}
        kind: {type: string, enum: [VOTER, OBSERVER], description: VOTER if it is left out}
        weight: {type: integer, minimum: 0, maximum: 1000}
        clients: {type: string, description: "[host:]port where clients connect"}
    MemberWithId:
      type: object
      required: [serverId, address]
      properties:
        serverId: {type: integer, minimum: 1, maximum: 254}
        address: {type: string}
        kind: {type: string, enum: [VOTER, OBSERVER], description: VOTER if it is left out}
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
        total: {type: integer}
        sessions:
          type: array
          items:
            type: object
            required: [id, timeoutMs, address, application, holds, waits, reads, ephemeralCount, ephemerals]
            properties:
              id: {$ref: "#/components/schemas/SessionId"}
              timeoutMs: {type: integer}
              address: {type: [string, "null"], description: null if it is connected to another server}
              user: {type: [string, "null"], description: Who has signed in there; null if nobody has}
              connection:
                type: [object, "null"]
                description: "To any server, as far as this one knows"
                required: [server, address, user]
                properties:
                  server: {type: integer}
                  address: {type: string}
                  user: {type: [string, "null"]}
              application: {type: string, description: What the client says of itself; empty if nothing}
              holds: &sessionLocks
                type: array
                items:
                  type: object
                  required: [path, name]
                  properties:
                    path: {type: string}
                    name: {type: string}
              waits: *sessionLocks
              reads: {type: array, items: {type: string}, description: "What it follows, as NAMESPACE/PREFIX"}
              ephemeralCount: {type: integer}
              ephemerals:
                type: array
                description: At most 100
                items: {type: string}
    LockPlace:
      type: object
      required: [entry, mode, session, token, sinceMs, owner]
      properties:
        entry: {type: string, description: Name of its znode}
        mode: {type: string, enum: [MUTEX, READER, WRITER, DELAY], description: "DELAY: the tombstone of a lost holder, which is kept for its lock-delay"}
        session: {$ref: "#/components/schemas/SessionId"}
        token: {$ref: "#/components/schemas/Zxid", description: "The fencing token, once it holds the lock"}
        sinceMs: {$ref: "#/components/schemas/Moment", description: "When it joined the queue, by the clock of the leader at that time"}
        owner: {type: string, description: What the client says of itself}
    NewLease:
      type: object
      required: [lease, session, ttlMs]
      properties:
        lease: {type: string, description: "Its id, a secret"}
        session: {$ref: "#/components/schemas/SessionId"}
        ttlMs: {type: integer}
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
            path: {type: string, description: Of the znode whose children are the queue}
            name: {type: string}
    LeasedLock:
      allOf:
        - $ref: "#/components/schemas/NamedPlace"
        - type: object
          required: [granted]
          properties:
            granted: {type: boolean, description: "false while it waits"}
    LockHold:
      allOf:
        - $ref: "#/components/schemas/NamedPlace"
        - type: object
          required: [ttlMs]
          properties:
            ttlMs: {type: integer, description: Of the lease}
    LockHolder:
      allOf:
        - $ref: "#/components/schemas/LockPlace"
        - type: object
          required: [heldSinceMs]
          properties:
            heldSinceMs:
              type: [integer, "null"]
              format: int64
              description: "When it was granted, by the clock of the leader at that time; null if this server has not seen it"
    Locks:
      type: object
      required: [total, complete, nowMs, deadlocks, locks]
      properties:
        deadlocks: {type: integer, description: "Number of current deadlocks, certain and possible"}
        certainDeadlocks: {type: integer, description: Number of current deadlocks that are certain}
        total: {type: integer, description: All that are in use}
        complete: {type: boolean, description: "false if there are so many that not all were looked at"}
        nowMs: {$ref: "#/components/schemas/Moment", description: "This server's clock, to compute ages with"}
        knownSinceMs: {$ref: "#/components/schemas/Moment", description: "Since when this server sees who gets a lock: an entry without `heldSinceMs` was granted before"}
        locks:
          type: array
          items:
            type: object
            required: [path, name, kind, held, holders, waiting, queue]
            properties:
              path: {type: string, description: "Of the znode whose children are the queue; identifies the lock"}
              name: {type: string}
              kind: {type: string, enum: [LOCK, ELECTION, OTHER]}
              held: {type: integer, description: How many hold it; more than one only if they are readers}
              holders:
                type: array
                items: {$ref: "#/components/schemas/LockHolder"}
              waiting: {type: integer}
              mixed: {type: boolean, description: "true if, among the entries shown, there are some of kazoo and some of others: see docs/use/locks.md"}
              queue:
                type: array
                description: Who waits, in order
                items: {$ref: "#/components/schemas/LockPlace"}
    DeadlockedLock:
      type: object
      required: [path, name, token]
      properties:
        path: {type: string}
        name: {type: string}
        token: {$ref: "#/components/schemas/Zxid"}
        entry: {type: string, description: "The entry that waits; by this name it can be taken out of the queue"}
        held: {type: boolean, description: "false if the next session does not hold this lock, but is a writer that waits for it too, before this reader"}
    Deadlocks:
      allOf:
        - $ref: "#/components/schemas/DeadlocksEvent"
        - type: object
          required: [nowMs]
          properties:
            nowMs: {$ref: "#/components/schemas/Moment"}
    LocksEvent:
      type: object
      description: The data of an event `locks` of /api/v1/locks/events
      required: [changes]
      properties:
        changes: {type: integer, format: int64, description: Tells one state of all locks from another}
    ResyncEvent:
      type: object
      description: The data of an event `resync` of a namespace
      required: [zxid]
      properties:
        zxid: {$ref: "#/components/schemas/Zxid"}
    DeadlocksEvent:
      type: object
      description: The data of an event `deadlocks` of /api/v1/locks/events
      required: [total, deadlocks]
      properties:
        total: {type: integer, description: Deadlocks that were found since this server started}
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
                description: Each holds what the one before it waits for; begins with the one that has waited longest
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
        held: {type: boolean, description: Whether it held the lock or waited for it}
        author: {type: string, description: "Who did it, as that person says"}
        from: {type: string, description: The address that the request came from}
        reason: {type: string}
        zxid: {$ref: "#/components/schemas/Zxid"}
        timeMs: {$ref: "#/components/schemas/Moment"}
    Znode:
      type: object
      required: [path, kind, children, stat, data]
      properties:
        path: {type: string}
        kind: {type: string, enum: [PERSISTENT, EPHEMERAL, CONTAINER]}
        below: {type: integer, description: "How many znodes lie below it, counted up to 10000"}
        acl:
          type: array
          items:
            type: object
            required: [scheme, id, perms]
            properties:
              scheme: {type: string}
              id: {type: string, description: Without the hash of a password}
              perms: {type: string, description: "Some of cdrwa: create, delete, read, write, administer"}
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
