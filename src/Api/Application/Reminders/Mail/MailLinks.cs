using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Application.Shared;
using Procedures.Api.Storage.Reminders.Mail;
using Procedures.Definitions;

namespace Procedures.Api.Application.Reminders.Mail;

/// <summary>
/// Builds the links in emails and papers from Public:Url, and the domain part of Message-IDs.
/// </summary>
public sealed class MailLinks
{
    /// <summary>The URL path in a paper's QR code.</summary>
    public const string PaperCodePath = "/q";
    private static readonly string[] WildcardHosts = ["0.0.0.0", "[::]", "+", "*"];
    private readonly Func<string?> findRoot;
    private readonly string fallback;
    private string? root;

    /// <param name="listening">for a demo, which needs no Public:Url: returns an address on which the host listens, once it has started</param>
    public MailLinks(IConfiguration configuration, Func<string?>? listening = null)
    {
        var site = PublicAddress.Read(configuration)?.AbsoluteUri;
        HasAddress = site is not null || listening is not null;
        findRoot = () => (site ?? WithLocalhost(listening?.Invoke()))?.TrimEnd('/');
        fallback = listening is null
            ? ""
            : WithLocalhost(configuration["urls"]?.Split(';')[0])?.TrimEnd('/') ?? "http://localhost:5080";
        // use the sender's domain: it belongs to us and stays the same after a restart
        Domain =
            configuration["Smtp:From"] is { } from && Mailbox.IsAddress(from)
                ? new Mailbox(from).AsciiDomain
                : "procedures.invalid";
    }

    public string Domain { get; }

    /// <summary>Without an address, a link is only a path. It must then be neither sent nor printed.</summary>
    public bool HasAddress { get; }

    /// <summary>
    /// The fallback is not cached. So an email written before the host listens, as in a demo's past, does not determine
    /// the address in later emails.
    /// </summary>
    private string Root => (root ??= findRoot()) ?? fallback;

    /// <summary>Replaces a wildcard address with localhost.</summary>
    private static string? WithLocalhost(string? listening) =>
        listening is null
            ? null
            : WildcardHosts.Aggregate(listening, (address, wildcard) =>
                address.Replace($"://{wildcard}", "://localhost", StringComparison.Ordinal)
            );

    public string SignIn => $"{Root}/sign-in";

    public string ToCase(CaseId @case) => $"{Root}/cases/{@case}";

    public string ToPaper(CaseId @case, string paper) => $"{Root}{MailLinks.PaperCodePath}/{@case}/{paper}";

    public string ToWorkItem(CaseId @case, int item) => $"{Root}/work-items/{@case}-{item}";

    public string ToSheet(string key) => $"{Root}/work/sheets/{key}";

    public string OfNotices => $"{Root}/work?box=done#notices";

    public string OfWork => $"{Root}/work";

    public string ToRequest(int number) => $"{Root}/approvals/{number}";

    /// <param name="page">"/work"</param>
    public string GetUrl(string page) => Root + page;

    public string ToBoard(CaseId campaign) => $"{Root}/campaigns/{campaign}";

    public string ToCampaign(CaseId campaign, OrganisationId unit, bool isLate) =>
        $"{Root}/campaigns/{campaign}/cases?unit={unit}&show={(isLate ? "late" : "open")}";

    public string OfHealth => $"{Root}/administration/begin";

    public string OfDigest => $"{Root}/account?open=mail";

    /// <summary>An email gets the same id on every attempt, so that a mail system recognises a duplicate.</summary>
    public string MessageId(string key) =>
        $"{string.Concat(key.Select(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' ? c : '.'))}@{Domain}";

    /// <summary>
    /// Like <see cref="MessageId"/>. For a restricted email the key is hashed, so that no header reveals its case or
    /// person.
    /// </summary>
    public string MessageIdOf(OutboxMail mail) =>
        mail.MessageId
        ?? MessageId(
            mail.Class.IsNeedToKnow()
                ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(mail.Key)))
                : mail.Key
        );

    /// <summary>The id that all emails of a case reference, so that mail programs show them as one thread.</summary>
    public string ThreadOf(CaseId @case) => $"case.{@case}@{Domain}";
}
