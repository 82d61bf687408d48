using System.Security.Cryptography;
using System.Text;
using Procedures.Api.Storage.Mail;
using Procedures.Definitions;

namespace Procedures.Api.Application.Mail;

/// <summary>Where the pages are that mails and papers lead to (Public:Url, else where the host listens), and the right-hand side of Message-IDs.</summary>
public sealed class MailAddresses
{
    /// <summary>Where the code on a paper leads.</summary>
    public const string PaperCodePath = "/q";
    private static readonly string[] Everywhere = ["0.0.0.0", "[::]", "+", "*"];
    private readonly Func<string?> find;
    private string? root;

    /// <param name="listening">an address on which the host answers, once it does</param>
    public MailAddresses(IConfiguration configuration, Func<string?> listening)
    {
        find = () => (configuration["Public:Url"] is { Length: > 0 } url ? url : Reachable(listening()))?.TrimEnd('/');
        // the sender's domain: ours by right, and the same after a restart
        Domain =
            configuration["Smtp:From"] is { } from && Mailbox.IsAddress(from)
                ? new Mailbox(from).WireAddress.Split('@')[1]
                : "procedures.invalid";
    }

    public string Domain { get; }

    /// <summary>A mail that is written before the host listens, as a demo's past is, does not settle it for the later ones.</summary>
    private string Root => (root ??= find()) ?? "http://localhost:5080";

    /// <summary>Every address of a machine is this one too.</summary>
    private static string? Reachable(string? listening) =>
        listening is null
            ? null
            : Everywhere.Aggregate(listening, (address, any) =>
                address.Replace($"://{any}", "://localhost", StringComparison.Ordinal)
            );

    public string SignIn => $"{Root}/sign-in";

    public string OfCase(CaseId @case) => $"{Root}/cases/{@case}";

    public string OfPaper(CaseId @case, string paper) => $"{Root}{MailAddresses.PaperCodePath}/{@case}/{paper}";

    public string OfWorkItem(CaseId @case, int item) => $"{Root}/work-items/{@case}-{item}";

    public string OfCases => $"{Root}/cases";

    public string OfWork => $"{Root}/work";

    public string OfRequest(int number) => $"{Root}/approvals/{number}";

    /// <param name="page">"/brief"</param>
    public string Of(string page) => Root + page;

    public string OfBoard(CaseId campaign) => $"{Root}/campaigns/{campaign}";

    public string OfCampaign(CaseId campaign, OrganisationId unit) =>
        $"{Root}/campaigns/{campaign}/cases?unit={unit}&show=late";

    public string OfDigest => $"{Root}/digest";

    /// <summary>The same for the same mail on every try, so that a mail system recognises a repetition.</summary>
    public string MessageId(string key) =>
        $"{string.Concat(key.Select(c => char.IsAsciiLetterOrDigit(c) || c is '-' or '.' ? c : '.'))}@{Domain}";

    /// <summary>As <see cref="MessageId"/>; of a need-to-know one no header says to which case or person it belongs.</summary>
    public string MessageIdOf(OutboxMail mail) =>
        mail.MessageId
        ?? MessageId(
            mail.Class.IsNeedToKnow()
                ? Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(mail.Key)))
                : mail.Key
        );

    /// <summary>What all mails of a case refer to, so that mail programs show them as one thread.</summary>
    public string ThreadOf(CaseId @case) => $"case.{@case}@{Domain}";
}
