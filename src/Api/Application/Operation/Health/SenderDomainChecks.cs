using System.Text.RegularExpressions;
using DnsClient;
using Microsoft.Extensions.Options;
using Procedures.Api.Application.Reminders.Mail.Smtp;

namespace Procedures.Api.Application.Operation.Health;

/// <summary>
/// Looks for the DNS records by which a recipient's server trusts our emails. Only the command "doctor" runs these checks,
/// because a page must not wait for a name server, and an office without the Internet may have none.
/// </summary>
[Singleton]
public sealed partial class SenderDomainChecks(IOptions<SmtpOptions> options)
{
    private const string Spf = "spf";
    private const string Dkim = "dkim";
    private const string Dmarc = "dmarc";

    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(3);

    private static readonly Text Consequence = new(
        "Thư có thể bị từ chối hoặc vào mục thư rác.",
        "Emails may be rejected or treated as spam."
    );

    private SmtpOptions Smtp => options.Value;

    /// <returns>nothing without a mail server</returns>
    public async Task<HealthFinding[]> RunAsync()
    {
        if (!Smtp.IsConfigured)
            return [];
        var domain = Smtp.Sender.AsciiDomain;
        return await Task.WhenAll(
            CheckAsync(Spf, domain, CheckSpfAsync),
            CheckAsync(Dkim, domain, CheckDkimAsync),
            CheckAsync(Dmarc, domain, CheckDmarcAsync)
        );
    }

    /// <summary>
    /// Runs one check. If the name server does not answer, the record is reported as not checked, not as missing.
    /// </summary>
    private static async Task<HealthFinding> CheckAsync(
        string id,
        string domain,
        Func<string, Task<HealthFinding>> check
    )
    {
        try
        {
            return await check(domain);
        }
        catch (DnsResponseException)
        {
            var state = new Text(
                $"Chưa kiểm tra được {domain} vì máy chủ DNS không trả lời",
                $"{domain} was not checked, because the name server did not answer"
            );
            return new(id, Urgency.ThisWeek, state)
            {
                Remedy = new(
                    "Ghi vào Smtp:NameServer một máy chủ DNS tra được tên miền trên Internet, hoặc kiểm tra từ máy khác.",
                    "Set Smtp:NameServer to a server that resolves public names, or check from another machine."
                ),
            };
        }
    }

    private async Task<HealthFinding> CheckSpfAsync(string domain)
    {
        var records = await RecordsAsync(domain, SpfRecord());
        var remedy = new Text(
            $"Đề nghị người quản lý tên miền đặt đúng một bản ghi TXT “v=spf1 … ~all” cho {domain}, có nêu máy chủ thư.",
            $"Ask the domain's administrator for exactly one TXT record 'v=spf1 … ~all' at {domain} that names your mail server."
        );
        if (records is [])
            return Failed(Spf, new($"{domain} chưa có bản ghi SPF", $"{domain} has no SPF record"), remedy);
        if (records is not [var record])
            return Failed(Spf, new($"{domain} có nhiều bản ghi SPF", $"{domain} has several SPF records"), remedy);
        if (AllowsEverybody().IsMatch(record))
        {
            var state = new Text(
                $"Bản ghi SPF của {domain} cho phép mọi máy gửi thư",
                $"The SPF record of {domain} allows every server"
            );
            return Failed(Spf, state, remedy);
        }
        if (AllowsNobody().IsMatch(record))
        {
            var state = new Text(
                $"Bản ghi SPF của {domain} không cho máy nào gửi thư",
                $"The SPF record of {domain} allows no server"
            );
            return Failed(Spf, state, remedy);
        }
        return HealthFinding.Fine(Spf, $"{domain} có bản ghi SPF", $"{domain} has an SPF record");
    }

    private async Task<HealthFinding> CheckDkimAsync(string domain)
    {
        // DNS cannot list a domain's DKIM keys, so we need the selector to find the key
        if (string.IsNullOrEmpty(Smtp.DkimSelector))
            return HealthFinding.Fine(
                Dkim,
                "Không kiểm tra DKIM vì chưa ghi Smtp:DkimSelector",
                "DKIM is not checked without Smtp:DkimSelector"
            );
        var name = $"{Smtp.DkimSelector}._domainkey.{domain}";
        if (await RecordsAsync(name, DkimKey()) is not [])
            return HealthFinding.Fine(Dkim, $"{name} có khóa DKIM", $"{name} has a DKIM key");
        var remedy = new Text(
            "Bật ký DKIM ở máy chủ thư, công bố khóa của nó, và kiểm tra Smtp:DkimSelector.",
            "Turn on DKIM signing at the mail server, publish its key, and check Smtp:DkimSelector."
        );
        return Failed(Dkim, new($"{name} chưa có khóa DKIM", $"{name} has no DKIM key"), remedy);
    }

    private async Task<HealthFinding> CheckDmarcAsync(string domain)
    {
        var remedy = new Text(
            $"Đề nghị người quản lý tên miền đặt đúng một bản ghi TXT như “v=DMARC1; p=none” cho _dmarc.{domain}.",
            $"Ask the domain's administrator for exactly one TXT record such as 'v=DMARC1; p=none' at _dmarc.{domain}."
        );
        foreach (var owner in WithParents(domain))
        {
            var records = await RecordsAsync($"_dmarc.{owner}", DmarcRecord());
            if (records is [])
                continue;
            if (records is [var record] && DmarcPolicy().IsMatch(record))
                return HealthFinding.Fine(Dmarc, $"{owner} có chính sách DMARC", $"{owner} has a DMARC policy");
            var state = new Text(
                $"Chính sách DMARC của {owner} không hợp lệ",
                $"The DMARC policy of {owner} is not valid"
            );
            return Failed(Dmarc, state, remedy);
        }
        return Failed(Dmarc, new($"{domain} chưa có chính sách DMARC", $"{domain} has no DMARC policy"), remedy);
    }

    /// <summary>
    /// A domain without its own DMARC policy inherits a parent's policy. The top-level domain is left out.
    /// </summary>
    private static IEnumerable<string> WithParents(string domain)
    {
        var labels = domain.Split('.');
        return Enumerable.Range(0, labels.Length - 1).Select(first => string.Join('.', labels[first..]));
    }

    private async Task<string[]> RecordsAsync(string name, Regex kind)
    {
        var response = await NewClient().QueryAsync(name, QueryType.TXT);
        var code = (DnsResponseCode)response.Header.ResponseCode;
        if (code is not (DnsResponseCode.NoError or DnsResponseCode.NotExistentDomain))
            throw new DnsResponseException(code);
        // a long record comes in pieces
        var records = response.Answers.TxtRecords().Select(record => string.Concat(record.Text));
        return [.. records.Where(record => kind.IsMatch(record))];
    }

    private LookupClient NewClient()
    {
        var settings = Smtp.NameServerAddress is { } server ? new LookupClientOptions(server) : new();
        settings.Timeout = Timeout;
        settings.Retries = 1;
        var client = new LookupClient(settings);
        return client.NameServers.Count > 0 ? client : throw new DnsResponseException("There is no name server.");
    }

    private static HealthFinding Failed(string id, Text state, Text remedy) =>
        new(id, Urgency.ThisWeek, state)
        {
            Remedy = new($"{Consequence.Vi} {remedy.Vi}", $"{Consequence.En} {remedy.En}"),
        };

    [GeneratedRegex("^v=spf1( |$)", RegexOptions.IgnoreCase)]
    private static partial Regex SpfRecord();

    [GeneratedRegex(@" \+?all( |$)", RegexOptions.IgnoreCase)]
    private static partial Regex AllowsEverybody();

    [GeneratedRegex("^v=spf1( +[-~?]all)? *$", RegexOptions.IgnoreCase)]
    private static partial Regex AllowsNobody();

    // an empty key has been revoked
    [GeneratedRegex(@"(^|;)\s*p\s*=\s*[^;\s]")]
    private static partial Regex DkimKey();

    [GeneratedRegex(@"^v\s*=\s*DMARC1\s*(;|$)")]
    private static partial Regex DmarcRecord();

    [GeneratedRegex(@";\s*p\s*=\s*(none|quarantine|reject)\s*(;|$)", RegexOptions.IgnoreCase)]
    private static partial Regex DmarcPolicy();
}
