using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Procedures.Api.Host.Demo;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Designing;
using Procedures.Api.Tests.Shared.Endpoints;
using Procedures.Api.Tests.Shared.Portal;
using Procedures.Running;

namespace Procedures.Api.Tests.Operation.Demo;

/// <summary>
/// Reads the lived-in demo in English. It opens every page that needs no id, and follows links to some pages of each other route.
/// Names, papers and what people typed may stay Vietnamese.
/// </summary>
[Trait("group", "slow")]
[Collection<WithLivedInDemo>]
public sealed partial class EnglishPageTests(LivedInHost host, ITestOutputHelper output)
{
    private static readonly string[] Readers =
    [
        "bithu.thon1",
        "bithu.tinh",
        "quantri",
        "vanthu.xa01",
        "bithu.o21",
        "bithu.o18",
        "bithu.o16",
    ];

    private static readonly string[] Names =
    [
        .. DemoProvince.Small().Members().Select(member => member.Record.Name),
        .. DemoAdmission.All.Select(admission => admission.Applicant),
        .. Enumerable.Range(1, 14).Select(hamlet => DemoPlaces.Hamlet(commune: 1, hamlet)),
        DemoPlaces.MainCommune,
        DemoPlaces.SmallCommune,
    ];

    /// <summary>How many pages of a route one reader opens. Their words are code, or come from data of many kinds.</summary>
    private static readonly Dictionary<string, int> Samples = new()
    {
        ["/guide/{Of}"] = 20,
        ["/work-items/{Id}"] = 4,
        ["/cases/{Id}"] = 8,
        ["/administration/outbox/{Id:long}"] = 50,
    };

    [Fact]
    public async Task No_page_has_a_Vietnamese_sentence_or_a_broken_link()
    {
        var routes = ServedRoute.Of(host.Factory.Services).Where(route => route.IsRead).ToArray();
        var typed = await TypedAsync();
        var faults = new SortedSet<string>(StringComparer.Ordinal);
        var read = new Dictionary<string, int>();
        foreach (var reader in Readers)
        {
            var client = (await PortalSession.SignInAsync(host, reader)).Client;
            client.DefaultRequestHeaders.AcceptLanguage.ParseAdd("en");
            var unread = routes.Where(route =>
                route.IsPage && !route.Pattern.Contains('{') && !read.ContainsKey(route.Pattern)
            );
            var waiting = new Queue<string>(["/work", "/cases", .. unread.Select(route => route.Pattern)]);
            var opened = new List<(string Route, string Address)>();
            while (waiting.TryDequeue(out var address))
            {
                if (routes.FirstOrDefault(served => served.Matches(address)) is not { } route)
                {
                    faults.Add($"no route takes {address}");
                    continue;
                }
                if (!route.IsPage || !IsWanted(route.Pattern, address))
                    continue;
                opened.Add((route.Pattern, address));
                using var answer = await client.GetAsync(address);
                if (answer.StatusCode != HttpStatusCode.OK)
                    continue;
                read[route.Pattern] = read.GetValueOrDefault(route.Pattern) + 1;
                var page = new HtmlParser().ParseDocument(await answer.Content.ReadAsStringAsync());
                faults.UnionWith(
                    WordsOf(page)
                        .Where(words => IsVietnamese(words, typed))
                        .Select(words => $"{route.Pattern}: {words}")
                );
                foreach (var link in LinksOf(page))
                    waiting.Enqueue(link);
            }

            bool IsWanted(string route, string address)
            {
                var isOwnWork = route.StartsWith("/work", StringComparison.Ordinal) || route == "/cases/{Id}";
                var most = Samples.GetValueOrDefault(route, 1);
                var hasEnough =
                    opened.Count(page => page.Route == route) >= most
                    || (!isOwnWork && read.GetValueOrDefault(route) >= most + 1);
                return !hasEnough && !opened.Contains((route, address));
            }
        }

        var pages = routes.Where(route => route.IsPage).Select(route => route.Pattern).Distinct().ToArray();
        output.WriteLine(
            $"{read.Values.Sum()} pages of {read.Count} of {pages.Length} routes. Not reached: {string.Join(' ', pages.Except(read.Keys))}"
        );
        faults.ShouldBeEmpty();
        read.Count.ShouldBeGreaterThan(pages.Length * 2 / 3);
    }

    [Theory]
    [InlineData("Chi bộ thôn Bình Minh, tháng 1/2026", true)]
    [InlineData("Trang này mở đã lâu", true)]
    [InlineData("Continue as Nguyễn Xuân Cảnh", false)]
    [InlineData("điểm 9.3.2, 294-QĐ/TW, 26-5-2025", false)]
    public void A_Vietnamese_sentence_is_distinguished_from_a_name(string words, bool expected) =>
        IsVietnamese(words, []).ShouldBe(expected);

    private static bool IsVietnamese(string words, string[] typed)
    {
        if (MarkedWord().Count(words) < 2)
            return false;
        var untyped = typed.Concat(Names).Aggregate(words, (rest, text) => rest.Replace(text, ""));
        return MarkedWord().Count(NameOrCitation().Replace(untyped, "")) >= 2;
    }

    private static IEnumerable<string> WordsOf(IDocument page)
    {
        foreach (var vietnamese in page.QuerySelectorAll("body [lang=vi], .paper, script, textarea"))
            vietnamese.Remove();
        var labels =
            from element in page.All
            from name in (string[])["aria-label", "placeholder", "title", "alt"]
            select element.GetAttribute(name);
        var texts = page.Descendants<IText>().SelectMany(text => text.Data.Split('\n'));
        return texts.Concat(labels.OfType<string>()).Select(words => words.Trim());
    }

    /// <summary>The links of a page, and the addresses in a mail.</summary>
    private static IEnumerable<string> LinksOf(IDocument page)
    {
        var inMails = page.QuerySelectorAll(".mailbody").SelectMany(mail => Address().Matches(mail.InnerHtml));
        var links = page.QuerySelectorAll("a[href^='/']").Select(link => link.GetAttribute("href")!.Split('#')[0]);
        return links.Concat(inMails.Select(address => WebUtility.HtmlDecode(address.Groups[1].Value)));
    }

    /// <summary>All that the demo's officials have typed, the longest first.</summary>
    private async Task<string[]> TypedAsync()
    {
        var services = host.Factory.Services;
        var typed = new HashSet<string>
        {
            DemoEvents.FollowUpMessage,
            DemoEvents.FollowUpAnswer,
            DemoTargets.Source,
            DemoOwnProcedure.Reason,
            DemoOwnProcedure.ViewName,
        };
        foreach (var known in await services.GetRequiredService<OpenCaseStore>().AllIncludingClosedAsync(default))
        {
            var found = await services.GetRequiredService<CaseStore>().FindAsync(ReadScope.ForSystem, known.Id);
            foreach (var done in found!.Entries.SelectMany(entry => entry.Events).OfType<WorkItemCompleted>())
                typed.UnionWith([.. StringsIn(done.Data), done.Comment ?? ""]);
        }
        var lines = typed.SelectMany(text => text.Split('\n')).Where(text => MarkedWord().Count(text) > 1);
        return [.. lines.OrderByDescending(text => text.Length)];
    }

    private static IEnumerable<string> StringsIn(JsonElement json) =>
        json.ValueKind switch
        {
            JsonValueKind.String => [json.GetString()!],
            JsonValueKind.Array => json.EnumerateArray().SelectMany(StringsIn),
            JsonValueKind.Object => json.EnumerateObject().SelectMany(field => StringsIn(field.Value)),
            _ => [],
        };

    [GeneratedRegex(@"\p{L}*[\p{L}-[a-zA-Z]]\p{L}*")]
    private static partial Regex MarkedWord();

    [GeneratedRegex(
        @"Người xin vào Đảng|Tết|Điều lệ Đảng|(điểm|điều|mục|khoản|phụ lục) \d|\S*Đ[\p{Lu}/-]\S*|\S*\p{Lu}Đ\S*"
    )]
    private static partial Regex NameOrCitation();

    [GeneratedRegex(@"https?://[^/\s]+(/[^\s""<]*)")]
    private static partial Regex Address();
}
