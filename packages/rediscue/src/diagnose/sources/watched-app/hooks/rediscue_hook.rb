# frozen_string_literal: true

# Reports what a Ruby app does with Redis to `rediscue diagnose -- COMMAND`. The events are in events.ts.
#
# It wraps sockets, so it sees any client. It requires nothing, because that could activate a gem in another version
# than Bundler wants: a class is patched when the app loads it. Every wrapper returns or raises what the original did.
return if defined?(RediscueHook) || !ENV['REDISCUE_OBSERVE_SOCKET'] || !ENV['REDISCUE_OBSERVE_PROJECT']
return if RUBY_VERSION < '2.7'

module RediscueHook
  SOCKET_PATH = ENV['REDISCUE_OBSERVE_SOCKET']
  PIPE_PATH = ENV['REDISCUE_OBSERVE_PIPE']
  RECORD_KEY = PIPE_PATH && (IO.binread(ENV['REDISCUE_OBSERVE_KEY_FILE']) rescue nil)
  PROJECT = File.join(ENV['REDISCUE_OBSERVE_PROJECT'], '').b
  WITH_SUBCOMMANDS = %w[ACL CLIENT CLUSTER COMMAND CONFIG FUNCTION LATENCY MEMORY MODULE OBJECT PUBSUB SCRIPT SENTINEL
                        SLOWLOG XGROUP XINFO].freeze
  PUBSUB_KIND = /\A[PS]?(?:(?:UN)?SUBSCRIBE|MESSAGE)\z/.freeze

  # RFC 8439. Ruby's own ciphers and digests are in gems.
  module ChaCha20
    QUARTER_ROUNDS = ([[0, 4, 8, 12], [1, 5, 9, 13], [2, 6, 10, 14], [3, 7, 11, 15],
                       [0, 5, 10, 15], [1, 6, 11, 12], [2, 7, 8, 13], [3, 4, 9, 14]] * 10).freeze
    ROTATIONS = [[16, 12], [8, 7]].freeze

    def self.encrypt(key, nonce, bytes)
      bytes.each_slice(64).with_index.flat_map do |part, number|
        state = ['expand 32-byte k', key, number, nonce].pack('a16a32Va12').unpack('V16')
        part.zip(block(state)).map { |byte, mask| byte ^ mask }
      end.pack('C*')
    end

    def self.block(state)
      x = state.dup
      QUARTER_ROUNDS.each do |i, j, k, m|
        a, b, c, d = x[i], x[j], x[k], x[m]
        ROTATIONS.each do |first, second|
          a = (a + b) & 0xffffffff
          d ^= a
          d = (d << first | d >> 32 - first) & 0xffffffff
          c = (c + d) & 0xffffffff
          b ^= c
          b = (b << second | b >> 32 - second) & 0xffffffff
        end
        x[i], x[j], x[k], x[m] = a, b, c, d
      end
      x.zip(state).map { |mixed, word| (mixed + word) & 0xffffffff }.pack('V16').bytes
    end
  end

  # The connection to Rediscue. A forked child gets a new one, and with it new IDs.
  class Reporter
    attr_reader :pid, :variables, :files

    def initialize
      @pid, @last_id, @variables, @files, @lines, @lock = Process.pid, 0, {}, {}, [], Mutex.new
      @socket = @is_off = nil
      report(:hello, by: 'ruby', pid: @pid, isLauncher: %w[foreman gem].include?(File.basename($PROGRAM_NAME)))
    end

    def next_id
      @last_id += 1
    end

    def report(event, fields)
      return if @is_off || @lines.size > 5000

      @lines << "#{json({ event: event }.merge(fields))}\n"
      flush
    end

    # Lines wait until the app has loaded the socket library. No thread waits for the lock: a signal handler must not.
    def flush
      while !@lines.empty? && !@is_off && defined?(::UNIXSocket) && !Object.autoload?(:UNIXSocket) && @lock.try_lock
        begin
          write(@lines.shift(@lines.size).join)
        rescue StandardError
          stop
        ensure
          @lock.unlock
        end
      end
    end

    def stop
      @is_off = true
      @socket&.close
    end

    private

    # In a container. A process that has changed its user may not open the pipe, but may have inherited it.
    def open_pipe
      pipe = File.stat(PIPE_PATH)
      raise IOError unless pipe.pipe? || pipe.socket?

      IO.for_fd(IO.sysopen(PIPE_PATH, File::WRONLY), 'wb')
    rescue SystemCallError
      pipe&.ino == STDERR.stat.ino ? STDERR.dup : raise
    end

    def write_records(text)
      raise IOError unless RECORD_KEY&.bytesize == 32

      @socket ||= open_pipe
      text.bytes.each_slice(2000) do |bytes|
        nonce = Random.urandom(12)
        record = nonce + ChaCha20.encrypt(RECORD_KEY, nonce, bytes)
        @socket.syswrite("\x1erediscue #{@pid} #{record.unpack1('H*')}\n")
      end
    end

    def write(text)
      return write_records(text) if PIPE_PATH

      @socket ||= ::UNIXSocket.new(SOCKET_PATH)
      until text.empty?
        size = @socket.write_nonblock(text, exception: false)
        next text = text.byteslice(size..-1) if size.is_a?(Integer)

        IO.select(nil, [@socket], nil, 5) or raise IOError
      end
    end

    def json(value)
      case value
      when Hash then "{#{value.compact.map { |key, each| "\"#{key}\":#{json(each)}" }.join(',')}}"
      when Array then "[#{value.map { |each| json(each) }.join(',')}]"
      when Integer, true, false then value.to_s
      else "\"#{value.to_s.dup.force_encoding('UTF-8').scrub.gsub(/["\\\x00-\x1f]/) { |c| format('\u%04x', c.ord) }}\""
      end
    end
  end

  # Finds the values in a stream. Calls the block with the first line of each, and its first short strings.
  class RespReader
    def initialize(keeps, &on_value)
      @keeps, @on_value, @rest, @missing, @skip = keeps, on_value, ''.b, 0, 0
    end

    def feed(chunk)
      data, at, @rest = @rest + chunk.b, 0, ''.b
      while at < data.bytesize
        if @skip.positive?
          size = [@skip, data.bytesize - at].min
          @parts.last << data.byteslice(at, size) if @is_kept
          at += size
          @skip -= size
        else
          raise ArgumentError unless '+-:$*_,#!=(%~>|'.b.include?(data[at])

          ending = data.index("\r\n", at)
          return @rest = data.bytesize - at > 1000 ? data[at, 1000] + data[-1] : data[at..-1] unless ending

          read_line(data[at...ending])
          at = ending + 2
        end
        @on_value.call(@first, @parts.map { |part| part[0...-2] }) if @missing.zero? && @skip.zero?
      end
    end

    private

    def read_line(line)
      @first, @parts, @missing = line, [], 1 if @missing.zero?
      @missing -= 1
      case line[0]
      when '$', '=', '!'
        size = Integer(line[1..-1], 10)
        @skip = size.negative? ? 0 : size + 2
        @is_kept = @parts.size < @keeps && size <= 16_384
        @parts << ''.b if @parts.size < @keeps
      when '*', '~', '>' then @missing += [Integer(line[1..-1], 10), 0].max
      when '%', '|' then @missing += 2 * Integer(line[1..-1], 10) + (line[0] == '|' ? 1 : 0)
      end
    end
  end

  class Connection
    attr_accessor :is_dialing, :call
    attr_reader :phase, :has_sent

    def initialize(fields)
      @reporter = RediscueHook.reporter
      @id, @phase, @since, @is_followed = @reporter.next_id, :connect, now, true
      @tried, @waiting, @replied, @refusals = [], [], {}, Hash.new(0)
      @has_sent = @has_reply = @is_encrypted = @has_bytes = @is_dialing = @has_subscribed = false
      @commands = RespReader.new(7) { |first, words| on_command(first.start_with?('*') ? words : [], first[1..].to_i) }
      @replies = RespReader.new(1) { |first, words| on_value(first, words) }
      report(:connect, fields.merge(stack: RediscueHook.stack))
    end

    def attach(socket, address = nil)
      @tried |= [address] if address
      @address = address || @address
      return if socket.instance_variable_get(:@rediscue).equal?(self)

      socket.instance_variable_set(:@rediscue, self)
      # Many apps never close a socket, and leave it to the garbage collector.
      @socket_id = socket.object_id
      ObjectSpace.define_finalizer(socket, method(:on_collected))
    end

    def on_connected
      return unless @phase == :connect

      @phase = :use
      report(:connected, address: @address)
    end

    def on_tls
      on_connected
      return if @is_encrypted || @phase != :use

      @phase, @since, @is_encrypted = :tls, now, true
      report(:tls, {})
    end

    def on_secured
      @phase = :use if @phase == :tls
    end

    def on_error(error)
      code = RediscueHook.code_of(error)
      # Clients wait for messages and jobs with a timeout, which is no failure.
      fail_with(code) if code && !(code == 'ETIMEDOUT' && @phase == :use && !unanswered?)
    end

    def awaited
      @waiting.dig(0, 0) if @is_followed
    end

    def fail_with(code, during = @phase)
      report(:failed, code: code, during: during, addresses: @tried.empty? ? nil : @tried, unanswered: awaited)
      @phase, @is_followed = :over, false
    end

    def on_closed(by = :app)
      # The sockets of a name's other addresses are closed on the way.
      return if @is_dialing
      # Clients wait outside the socket's methods, so their timeout shows only in that they close it.
      return fail_with('ETIMEDOUT') if by == :app && now - @since > 0.2 && (@phase != :use || unanswered?)

      report(:closed, by: by, unanswered: awaited)
      @phase, @is_followed = :over, false
    end

    def on_sent(data)
      on_connected
      return if !@is_followed || data.empty?

      unless @has_bytes || data.getbyte(0) == 42
        report(:'other-protocol', {})
        @phase, @is_followed = :over, false
        return
      end

      @has_bytes = true
      @call = caller_locations
      @commands.feed(data)
    rescue ArgumentError
      @is_followed = false
    end

    def on_received(data)
      return on_closed(:server) if data.nil?

      @replies.feed(data) if @is_followed && data.is_a?(String)
    rescue ArgumentError
      @is_followed = false
      looks_like = [0x15, 0x16].include?(data.getbyte(0)) ? :tls : data.b.start_with?('HTTP/') ? :http : :other
      report(:'not-resp', looksLike: looks_like) if unanswered?
      @has_reply = true
    end

    def on_command(words, size = words.size)
      name, second = words.first(2).map { |word| word.to_s.b.upcase }
      raise ArgumentError unless name&.match?(/\A[A-Z][\w.-]{0,39}\z/) && @waiting.size < 200_000

      name += " #{second}" if WITH_SUBCOMMANDS.include?(name) && second&.match?(/\A[A-Z][A-Z-]{0,39}\z/)
      unless @has_sent
        @has_sent, @since = true, now
        report(:sent, command: name)
      end
      if name == 'AUTH' && second
        report(:login, user: words.size > 2 ? words[1].to_s : nil, password: words.last.to_s)
      elsif name == 'HELLO' && words.size > 4 && words[2].to_s.casecmp?('AUTH')
        report(:login, user: words[3].to_s, password: words[4].to_s)
      elsif name == 'SELECT' && second&.match?(/\A\d+\z/)
        report(:select, database: second.to_i)
      elsif name == 'CLIENT REPLY'
        # Replies can no longer be paired with commands, and none may be due.
        @is_followed, @has_reply = false, true
      end
      @has_subscribed ||= PUBSUB_KIND.match?(name)
      @waiting << [name, @call, size - 1]
    end

    # `word` is the first one of a list.
    def on_reply(error, is_null, word, is_push = false)
      return unless @is_followed

      kind = @has_subscribed && word.is_a?(String) ? word.b.upcase : ''
      # Each channel is confirmed by itself.
      return if (is_push || PUBSUB_KIND.match?(kind)) && (awaited != kind || (@waiting[0][2] -= 1).positive?)

      @has_reply = true
      name, call = @waiting.shift
      error = 'ERR No such master with that name' if is_null && name == 'SENTINEL GET-MASTER-ADDR-BY-NAME'
      if error
        has_worked = @replied.delete(name)
        count = @refusals[name] += 1
        return if !has_worked && count > 20 && count % 100 != 0

        report(:refused, command: name, reply: error.b[0, 300], stack: RediscueHook.stack(call || []))
      elsif name
        count, reported_at = @replied[name] || 0
        return @replied[name] = [count + 1, reported_at] if reported_at && now - reported_at < 1

        @replied[name] = [0, now]
        report(:replied, command: name, count: count + 1)
      end
    end

    private

    def on_value(first, words)
      error = words.first || first[1..-1] if first.start_with?('-', '!')
      on_reply(error, %w[*-1 _].include?(first), first.start_with?('*', '>') && words.first, first.start_with?('>'))
    end

    def on_collected(id)
      RediscueHook.quietly { on_closed if id == @socket_id }
    end

    def unanswered?
      @has_sent && !@has_reply
    end

    def now
      Process.clock_gettime(Process::CLOCK_MONOTONIC)
    end

    # A connection that a forked child inherits stays the parent's.
    def report(event, fields)
      @reporter.report(event, { connection: @id }.merge(fields)) if @reporter.pid == Process.pid && @phase != :over
    end
  end

  # The HTTP requests that the app reads from sockets that it didn't connect, and the status that it writes back.
  module Requests
    def self.on_read(socket, data)
      return unless data.is_a?(String) && !waiting(socket)

      # A copy: a slice would share the app's buffer.
      head = data.unpack1('a4096')
      return unless head.match?(%r{\A[A-Z]+ \S+ HTTP/1\.[01]\r\n})

      request = socket.instance_variable_set(:@rediscue_request, RediscueHook.reporter.next_id)
      RediscueHook.reporter.report(:request, request: request, kind: kind_of(head))
    end

    def self.kind_of(head)
      return :stream if head.match?(%r{\n(?:accept: text/event-stream|upgrade: websocket)}i)

      head.match?(%r{\naccept: text/html}i) ? :page : :other
    end

    # A request that is read with `gets` isn't seen, but its answer is.
    def self.on_write(socket, data)
      return unless data.is_a?(String) && !data.empty?

      status = data.unpack1('a12')[%r{\AHTTP/1\.[01] (\d{3})}, 1]&.to_i
      # The real answer follows these.
      return if [100, 102, 103].include?(status)

      finish(socket, :answer, status) if status || waiting(socket)
    end

    def self.on_close(socket)
      finish(socket, :'request-closed') if waiting(socket)
    end

    def self.waiting(socket)
      socket.instance_variable_defined?(:@rediscue_request)
    end

    def self.finish(socket, event, status = nil)
      request = socket.remove_instance_variable(:@rediscue_request) if waiting(socket)
      RediscueHook.reporter.report(event, request: request, status: status)
    end
  end

  # What OpenSSL says is wrong, with the names that Node.js has for it.
  TLS_CODES = {
    /self.signed certificate in/ => 'SELF_SIGNED_CERT_IN_CHAIN',
    /self.signed certificate/ => 'DEPTH_ZERO_SELF_SIGNED_CERT',
    /unable to get local issuer/ => 'UNABLE_TO_GET_ISSUER_CERT_LOCALLY',
    /certificate has expired/ => 'CERT_HAS_EXPIRED',
    /not yet valid/ => 'CERT_NOT_YET_VALID',
    /hostname mismatch|address mismatch|does not match the server certificate/i => 'ERR_TLS_CERT_ALTNAME_INVALID',
    /certificate verify failed/ => 'UNABLE_TO_VERIFY_LEAF_SIGNATURE',
    /wrong version number/ => 'ERR_SSL_WRONG_VERSION_NUMBER',
    /alert certificate required/ => 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED',
    /alert unknown ca/ => 'ERR_SSL_TLSV1_ALERT_UNKNOWN_CA',
    /unexpected eof|SYSCALL/ => 'ECONNRESET',
    // => 'ERR_SSL_ERROR'
  }.freeze
  # hiredis has only messages.
  MESSAGE_CODES = {
    /resolve|not known|name resolution|nodename/i => 'ENOTFOUND',
    /refused/i => 'ECONNREFUSED',
    /closed the connection/i => 'ECONNRESET'
  }.freeze

  class << self
    def quietly
      yield
    rescue StandardError
      nil
    end

    def reporter
      unless @reporter&.pid == Process.pid
        @reporter&.stop
        @reporter = Reporter.new
      end
      @reporter
    end

    def own?(file)
      file.b.start_with?(PROJECT) && !file.b.include?('/gems/')
    end

    # The innermost frames, and from further out the project's own, each with the frame that it called.
    def stack(locations = caller_locations, inner = 30)
      found = locations.map { |each| [each.absolute_path || each.path || '<', each.lineno] }
      found = found.reject { |file, _| file == __FILE__ || file.start_with?('<', '(', '-') }
      found = found.map { |file, line| [File.expand_path(file), line] }
      kept = found.select.with_index { |_, index| index < inner || found[index, 2].any? { |file, _| own?(file) } }
      kept.first(inner + 15)
    end

    # Nil if the error only means "not yet", or doesn't come from the connection.
    def code_of(error)
      return if error.nil? || error.is_a?(IO::WaitReadable) || error.is_a?(IO::WaitWritable)

      kind = error.class.name.to_s
      return TLS_CODES.find { |text, _| text.match?(error.message) }.last if kind.end_with?('SSLError')
      return 'ENOTFOUND' if error.is_a?(SocketError)
      return 'ETIMEDOUT' if kind.include?('Timeout') && !error.cause.is_a?(SocketError)
      return kind.delete_prefix('Errno::') if error.is_a?(SystemCallError)
      return 'ECONNRESET' if error.is_a?(EOFError)

      code_of(error.cause) || MESSAGE_CODES.find { |text, _| text.match?(error.message) }&.last
    end

    # One connection, however many sockets the block tries.
    def dial(fields)
      return yield Thread.current[:rediscue_dial] if Thread.current[:rediscue_dial]

      connection = quietly { Connection.new(fields.call.merge(client: current_client)) } or return yield nil
      begin
        Thread.current[:rediscue_dial] = connection
        connection.is_dialing = true
        result = yield connection
        quietly { connection.on_connected }
        result
      rescue StandardError => e
        quietly { connection.fail_with(code_of(e) || 'ETIMEDOUT') if connection.phase != :use }
        raise
      ensure
        end_dial
      end
    end

    def end_dial
      Thread.current[:rediscue_dial]&.is_dialing = false
      Thread.current[:rediscue_dial] = nil
    end

    def target(host, port, path = nil, tls = nil)
      path ? { path: File.expand_path(path) } : { host: host.to_s, port: Integer(port), tls: tls ? true : nil }
    end

    # A client is a plain Hash, as the app may copy or marshal its own.
    def announce(client)
      unless client[:pid] == Process.pid
        client.update(pid: Process.pid, id: reporter.next_id)
        reporter.report(:client, client: client[:id], library: client[:library], stack: client[:stack])
      end
      client[:id]
    end

    def current_client
      announce(Thread.current[:rediscue_client]) if Thread.current[:rediscue_client]
    end

    def with_client(client)
      outer, Thread.current[:rediscue_client] = Thread.current[:rediscue_client], client
      yield
    ensure
      Thread.current[:rediscue_client] = outer
    end

    # Runs the original method, and passes its result to `on_result` of a connection that is followed.
    def watch(connection, on_result)
      result = yield
      quietly { on_result.call(result) } if connection
      result
    rescue StandardError => e
      quietly { connection&.on_error(e) }
      raise
    end

    def variable(action, name)
      return unless name.is_a?(String)
      return if action == :read && reporter.variables[name]

      reporter.variables[name] = action == :read
      was_set = name == '*' || !ENV.values_at(name).first.to_s.empty?
      reporter.report(:variable, name: name[0, 200], action: action, wasSet: was_set, stack: stack(caller_locations, 6))
    end

    def file(path, mode = nil)
      return if mode.is_a?(String) && mode.start_with?('w', 'a')

      path = File.expand_path(path)
      return if reporter.files[path] || !own?(path) || !File.file?(path)

      reporter.files[path] = true
      reporter.report(:file, path: path)
    end
  end
  @reporter = nil

  # Wraps the methods that `target` has. The block gets the receiver, the arguments, and the original as a Proc.
  def self.wrap(target, *names, &around)
    wrappers = Module.new
    names.each do |name|
      is_private = target.private_method_defined?(name)
      next unless is_private || target.method_defined?(name)

      wrappers.define_method(name) do |*args, &block|
        around.call(self, args, proc { |other = block| super(*args, &other) }, block)
      rescue StandardError => e
        # The app's backtraces don't show this file.
        RediscueHook.quietly { e.set_backtrace(e.backtrace.reject { |line| line.start_with?(__FILE__) }) }
        raise
      end
      wrappers.send(:ruby2_keywords, name)
      wrappers.send(:private, name) if is_private
    end
    target.prepend(wrappers)
  end

  def self.connection_of(socket)
    socket.instance_variable_get(:@rediscue) if socket.instance_variable_defined?(:@rediscue)
  end

  # Buffered methods such as `gets` and `read` don't call the unbuffered ones of a plain socket. Those of TLS do.
  def self.patch_stream(target, reads, writes)
    wrap(target, *reads) do |socket, _, original|
      connection = connection_of(socket) or next original.call.tap { |data| quietly { Requests.on_read(socket, data) } }
      watch(connection, connection.method(:on_received), &original)
    end
    wrap(target, *writes) do |socket, args, original|
      quietly { Requests.on_write(socket, args.first) } unless connection_of(socket)
      connection = connection_of(socket) or next original.call
      on_result = lambda do |size|
        had_sent = connection.has_sent
        connection.on_sent(args.grep(String).map(&:b).join.byteslice(0, size)) if size.is_a?(Integer)
        patch_gets(socket) if connection.has_sent && !had_sent
      end
      watch(connection, on_result, &original)
    end
  end

  # Only for sockets to Redis: a wrapped `gets` no longer sets the caller's `$_`.
  def self.patch_gets(socket)
    return unless socket.method(:gets).owner == IO

    wrap(socket.singleton_class, :gets, :readline) do |_, args, original|
      connection = connection_of(socket)
      ending = args.last.is_a?(Hash) && args.last[:chomp] ? "\r\n" : ''
      watch(connection, ->(line) { connection.on_received(line && line + ending) }, &original)
    end
  end

  def self.patch_sockets
    patch_stream(::BasicSocket, %i[read readpartial read_nonblock sysread], %i[write write_nonblock syswrite])
    wrap(::BasicSocket, :send, :sendmsg, :sendmsg_nonblock) do |socket, args, original|
      quietly { Requests.on_write(socket, args.first) } unless connection_of(socket)
      original.call
    end
    wrap(::BasicSocket, :close) do |socket, _, original|
      quietly { connection_of(socket)&.on_closed }
      quietly { Requests.on_close(socket) }
      original.call
    end
    wrap(::TCPSocket, :initialize) do |socket, args, original|
      dial(-> { target(*args.first(2)) }) do |connection|
        original.call.tap { quietly { connection&.attach(socket, socket.remote_address.ip_address) } }
      end
    end
    wrap(::UNIXSocket, :initialize) do |socket, args, original|
      next original.call if args.first == SOCKET_PATH

      dial(-> { target(nil, nil, args.first) }) { |each| original.call.tap { quietly { each&.attach(socket) } } }
    end
    wrap(::Socket.singleton_class, :tcp) do |_, args, original, block|
      dial(-> { target(*args.first(2)) }) do |connection|
        next original.call unless block

        original.call(proc do |socket|
          quietly { connection&.on_connected }
          end_dial
          block.call(socket)
        end)
      end
    end
    wrap(::Socket, :connect, :connect_nonblock) { |socket, args, original| connect(socket, args.first, &original) }
    reporter.flush
  end

  def self.connect(socket, address)
    dialing = Thread.current[:rediscue_dial]
    connection = quietly do
      next unless socket.local_address.socktype == ::Socket::SOCK_STREAM

      address = ::Addrinfo.new(address) if address.is_a?(String)
      ip, port = address.ip_unpack if address.ip?
      found = dialing || connection_of(socket) || Connection.new(target(ip, port, ip ? nil : address.unix_path))
      found.attach(socket, ip)
      found
    end
    return yield if dialing || connection.nil?

    begin
      yield.tap { |result| quietly { connection.on_connected if result == 0 } }
    rescue SystemCallError => e
      quietly { e.is_a?(Errno::EISCONN) ? connection.on_connected : connection.on_error(e) }
      raise
    end
  end

  def self.patch_tls(target)
    wrap(target, :connect, :connect_nonblock) do |socket, _, original|
      connection = quietly { connection_of(socket.io) } or next original.call
      quietly do
        socket.instance_variable_set(:@rediscue, connection)
        connection.on_tls
      end
      watch(connection, ->(result) { connection.on_secured unless result.is_a?(Symbol) }, &original)
    end
    wrap(target, :post_connection_check) do |socket, _, original|
      original.call
    rescue StandardError => e
      quietly { connection_of(socket)&.fail_with(code_of(e), :tls) }
      raise
    end
    wrap(target, :close) do |socket, _, original|
      quietly { Requests.on_close(socket) }
      original.call.tap { quietly { connection_of(socket)&.on_closed } }
    end
    patch_stream(target, %i[sysread sysread_nonblock], %i[syswrite syswrite_nonblock])
  end

  def self.patch_client(target, library, connect, close)
    wrap(target, :initialize) do |client, _, original|
      quietly { announce(client.instance_variable_set(:@rediscue, { library: library, stack: stack })) }
      original.call
    end
    wrap(target, connect) { |client, _, original| with_client(connection_of(client), &original) }
    wrap(target, close) do |client, _, original|
      # Clients also close themselves after an error.
      quietly { reporter.report(:'client-closed', client: announce(connection_of(client)), stack: stack) unless $! }
      original.call
    end
  end

  # redis-rb 4.
  def self.patch_driver(driver)
    wrap(driver.singleton_class, :connect) do |_, (config), original|
      path = config[:path] if config[:scheme] == 'unix'
      dial(-> { target(config[:host], config[:port], path, config[:ssl]).merge(isRedis: true) }) do |connection|
        original.call.tap { |instance| instance.instance_variable_set(:@rediscue, connection) }
      end
    end
  end

  # redis-client, which redis-rb 5 and Sidekiq 7 use.
  def self.patch_client_driver(driver, *names)
    wrap(driver, *names) do |instance, _, original|
      fields = lambda do
        config = instance.instance_variable_get(:@config)
        target(config.host, config.port, config.path, config.ssl).merge(isRedis: true)
      end
      dial(fields) { |connection| original.call.tap { instance.instance_variable_set(:@rediscue, connection) } }
    end
  end

  # hiredis has its socket in C, so its commands and replies are taken from the driver.
  def self.patch_hiredis(driver, close)
    { write: ->(command) { [command] }, write_multi: :itself.to_proc }.each do |name, commands_of|
      wrap(driver, name) do |instance, args, original|
        connection = connection_of(instance)
        connection&.call = caller_locations
        quietly { commands_of.call(args.first).each { |words| connection.on_command(words.flatten) } }
        watch(connection, :itself.to_proc, &original)
      end
    end
    wrap(driver, :read) do |instance, _, original|
      connection = connection_of(instance)
      error_of = ->(reply) { reply.message.sub(%r{ \(\w+://.*\)\z}, '') if reply.is_a?(Exception) }
      on_result = ->(reply) { connection.on_reply(error_of.call(reply), reply.nil?, reply.is_a?(Array) && reply.first) }
      watch(connection, on_result, &original)
    end
    wrap(driver, close) do |instance, _, original|
      quietly { connection_of(instance)&.on_closed }
      original.call
    end
  end

  # The class, a method that shows that its definition is complete, and its patch.
  PATCHES = {
    'Socket' => [:connect_nonblock, ->(_) { patch_sockets }],
    'OpenSSL::SSL::SSLSocket' => [:post_connection_check, ->(target) { patch_tls(target) }],
    'Redis::Client' => [:establish_connection, ->(c) { patch_client(c, 'redis', :establish_connection, :disconnect) }],
    'RedisClient' => [:call_once, ->(target) { patch_client(target, 'redis-client', :connect, :close) }],
    'Redis::Connection::Ruby' => [:read, ->(target) { patch_driver(target) }],
    'RedisClient::RubyConnection' => [:read, ->(target) { patch_client_driver(target, :connect) }],
    'Redis::Connection::Hiredis' => [:read, ->(target) { patch_driver(target) && patch_hiredis(target, :disconnect) }],
    'RedisClient::HiredisConnection' =>
      [:read, ->(target) { patch_client_driver(target, :connect, :reconnect) && patch_hiredis(target, :close) }]
  }
  NAME_OF = Module.instance_method(:name)

  def self.patch(target)
    name = NAME_OF.bind_call(target)
    method, apply = PATCHES[name]
    return unless method && (target.method_defined?(method) || target.private_method_defined?(method))

    PATCHES.delete(name)
    apply.call(target)
  end

  quietly do
    reporter
    { read: %i[[] fetch key? include? has_key?], set: %i[[]= store] }.each do |action, names|
      wrap(ENV.singleton_class, *names) do |_, args, original|
        quietly { variable(action, args.first) }
        original.call
      end
    end
    wrap(ENV.singleton_class, :to_h, :to_hash, :each, :each_pair) do |_, _args, original|
      quietly { variable(:read, '*') }
      original.call
    end
    wrap(ENV.singleton_class, :update, :merge!) do |_, args, original|
      quietly { args.flat_map(&:keys).each { |name| variable(:set, name) } }
      original.call
    end
    wrap(IO.singleton_class, :read, :binread, :readlines, :foreach, :open) do |_, args, original|
      quietly { file(*args.first(2)) unless args.first.is_a?(Integer) }
      original.call
    end
    PATCHES.each_key { |name| patch(Object.const_get(name)) if Object.const_defined?(name) }
    TracePoint.new(:end) { |point| quietly { patch(point.self) } }.enable

    # This runs last. Ruby then frees all objects, which is not the app closing its connections.
    at_exit do
      quietly do
        require 'socket'
        reporter.flush
        reporter.stop
      end
    end
  end
end
