using System.Collections.Concurrent;
using System.Text.Json;

namespace Procedures.Tests;

/// <summary>A real SMTP server (npm smtp-server) that reads every mail back with a real parser (npm mailparser).</summary>
public sealed class SmtpPeer : IAsyncDisposable
{
    public const string UserName = "procedures",
        Password = "mật khẩu";

    private const string ReadyMark = "{\"ready\"",
        MailMark = "{\"mail\"",
        ConnectMark = "{\"connect\"";
    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web);

    /// <summary>Processes whose server has stopped. Starting one costs more than most tests of mail do.</summary>
    private static readonly ConcurrentBag<ChildProcess> Idle = [];

    private readonly ChildProcess _process;
    private readonly TestCertificates _certificates;
    private readonly string? _tokenEndpoint;
    private IReadOnlyList<string>? _linesAtStop;

    private SmtpPeer(ChildProcess process, TestCertificates certificates, int port, string? tokens) =>
        (_process, _certificates, Port, _tokenEndpoint) = (process, certificates, port, tokens);

    /// <summary>The server's name, as in its certificate.</summary>
    public const string Host = "localhost";

    public int Port { get; }

    /// <summary>The PEM file of the authority that issued the server's certificate.</summary>
    public string Authority => _certificates.AuthorityFile;

    private IReadOnlyList<string> Lines => _linesAtStop ?? _process.Lines;

    public int Connections => Lines.Count(line => line.StartsWith(ConnectMark, StringComparison.Ordinal));

    public IReadOnlyList<ReceivedMail> Mails => [.. Lines.Where(IsMail).Select(Read)];

    /// <param name="mode">starttls, implicit, plain-only, login-only, no-tls, no-utf8, no-pipelining, tokens, "starttls open", "implicit open".</param>
    /// <param name="port">For a server that comes back where it was; otherwise any free one.</param>
    public static async Task<SmtpPeer> StartAsync(string mode = "starttls", int port = 0)
    {
        var certificates = new TestCertificates(Host);
        if (!Idle.TryTake(out var process))
            process = ChildProcess.Start("node", [Path.Combine(Repository.Peers, "smtp.mjs")]);
        var start = new
        {
            mode,
            port,
            keyFile = certificates.KeyFile,
            certificateFile = certificates.CertificateFile,
        };
        await SendCommandAsync(process, new { start });
        var ready = process.Lines.Single(line => line.StartsWith(ReadyMark, StringComparison.Ordinal));
        var greeting = JsonElement.Parse(ready);
        return new(
            process,
            certificates,
            greeting.GetProperty("ready").GetInt32(),
            greeting.TryGetProperty("tokens", out var tokens) ? tokens.GetString() : null
        );
    }

    /// <summary>Waits until so many emails have arrived.</summary>
    public async Task<IReadOnlyList<ReceivedMail>> MailsAsync(int count) =>
        [.. (await _process.LinesAsync(IsMail, count)).Select(Read)];

    /// <summary>The most connections that were open at the same time.</summary>
    public int PeakConnections =>
        Lines
            .Where(line => line.StartsWith(ConnectMark, StringComparison.Ordinal))
            .Max(line => JsonElement.Parse(line).GetProperty("open").GetInt32());

    /// <summary>Limits the emails that it accepts in a period of its own clock. Further emails get the reply.</summary>
    /// <param name="at">sender, recipient or content</param>
    public Task LimitAsync(int mails, TimeSpan within, string at, string reply) =>
        SendCommandAsync(
            new
            {
                limit = new
                {
                    mails,
                    ms = within.TotalMilliseconds,
                    at,
                    reply,
                },
            }
        );

    public Task RefuseAllAsync(string at, string reply) => LimitAsync(0, TimeSpan.Zero, at, reply);

    public Task AcceptAllAsync() => SendCommandAsync(new { limit = (object?)null });

    /// <summary>Moves its clock, which stands still otherwise.</summary>
    public Task AdvanceClockAsync(TimeSpan time) => SendCommandAsync(new { pass = time.TotalMilliseconds });

    private Task SendCommandAsync(object change) => SendCommandAsync(_process, change);

    private static async Task SendCommandAsync(ChildProcess process, object change)
    {
        const string acknowledgement = """{"heard":true}""";
        var before = process.Lines.Count(line => line == acknowledgement);
        await process.WriteLineAsync(JsonSerializer.Serialize(change));
        await process.LinesAsync(line => line == acknowledgement, before + 1);
    }

    /// <summary>The settings with which the host sends through this server.</summary>
    public Dictionary<string, string?> Settings(string security = "StartTls") =>
        new()
        {
            ["Smtp:Host"] = Host,
            ["Smtp:Port"] = Port.ToString(System.Globalization.CultureInfo.InvariantCulture),
            ["Smtp:Security"] = security,
            ["Smtp:UserName"] = UserName,
            ["Smtp:Password"] = Password,
            ["Smtp:From"] = "quytrinh@tinhuy.example",
            ["Smtp:FromName"] = "Hệ thống Quy trình",
            ["Smtp:TrustedCertificate"] = Authority,
        };

    /// <summary>The same without a password.</summary>
    public Dictionary<string, string?> OpenSettings(string security) =>
        Settings(security).Where(setting => setting.Key is not ("Smtp:UserName" or "Smtp:Password")).ToDictionary();

    /// <summary>The same with access tokens instead of a password; of a server that runs in the mode tokens.</summary>
    public Dictionary<string, string?> TokenSettings() =>
        new(Settings().Where(setting => setting.Key is not "Smtp:Password"))
        {
            ["Smtp:OAuth:TokenEndpoint"] = _tokenEndpoint,
            ["Smtp:OAuth:ClientId"] = "procedures",
            ["Smtp:OAuth:ClientSecret"] = "a-secret-for-tests-0123456789-0123456789",
            ["Smtp:OAuth:Scope"] = "smtp.send",
        };

    public async ValueTask DisposeAsync()
    {
        if (_linesAtStop is not null)
            return;
        await SendCommandAsync(new { stop = true });
        _linesAtStop = _process.TakeLines();
        // the provider of tokens keeps its state as long as its process lives
        if (_tokenEndpoint is null)
            Idle.Add(_process);
        else
            await _process.DisposeAsync();
        _certificates.Dispose();
    }

    private static bool IsMail(string line) => line.StartsWith(MailMark, StringComparison.Ordinal);

    private static ReceivedMail Read(string line) =>
        JsonElement.Parse(line).GetProperty("mail").Deserialize<ReceivedMail>(Json)!;
}

/// <summary>An email as an independent parser read it.</summary>
/// <param name="Raw">Its octets, one character each.</param>
public sealed record ReceivedMail(
    bool Secure,
    string? User,
    string EnvelopeFrom,
    string[] EnvelopeTo,
    bool SmtpUtf8,
    string MessageId,
    string[] References,
    string? InReplyTo,
    DateTimeOffset Date,
    ReceivedAddress[] From,
    ReceivedAddress[] To,
    string Subject,
    string Text,
    string? Html,
    string? AutoSubmitted,
    string[] Headers,
    ReceivedPart[] Parts,
    string Raw
);

public sealed record ReceivedAddress(string Address, string Name);

public sealed record ReceivedPart(string Type, string Content);
