using System.Globalization;
using System.IO.Compression;
using System.Net;
using System.Text;
using System.Text.RegularExpressions;
using Procedures.Api.OfficeFiles.Excel;
using Procedures.Api.OfficeFiles.Pdf;
using Procedures.Api.Storage.Cases;
using Procedures.Api.Tests.Papers;

namespace Procedures.Api.Tests.Access.Secrecy;

/// <param name="Text">the response body</param>
/// <param name="Normalised">
/// the status, headers and body, without generated ids and times, which differ between installations
/// </param>
internal sealed partial record Answer(int Status, string Text, string Normalised)
{
    private static readonly string[] Headers =
    [
        "ETag",
        "Location",
        "Content-Type",
        "Content-Disposition",
        "Cache-Control",
        "Retry-After",
    ];

    public static async Task<Answer> OfAsync(
        AnOffice office,
        Outsider outsider,
        RouteCall step,
        string address,
        string? body
    )
    {
        using var call = new HttpRequestMessage(new HttpMethod(step.Method), address);
        if (body is not null)
            call.Content = new StringContent(body, Encoding.UTF8, "application/json");
        using var answer = await (step.IsPage ? outsider.Pages : outsider.Api).SendAsync(call);
        return await OfAsync(office, outsider, answer);
    }

    public static async Task<Answer> OfAsync(AnOffice office, Outsider outsider, HttpResponseMessage answer)
    {
        var headers = new StringBuilder();
        foreach (var name in Headers)
            if (
                answer.Headers.TryGetValues(name, out var values)
                || answer.Content.Headers.TryGetValues(name, out values)
            )
                headers.Append(CultureInfo.InvariantCulture, $"{name}: {string.Join(',', values)}\n");
        var type = answer.Content.Headers.ContentType?.MediaType ?? "";
        var text =
            type == Workbook.ContentType ? await SheetOf(answer)
            : type == PdfFile.ContentType ? await Poppler.TextAsync(await answer.Content.ReadAsByteArrayAsync())
            : type == FileTypes.Docx ? await PartOf(answer, "word/document.xml")
            : type.Contains("text", StringComparison.Ordinal) || type.Contains("json", StringComparison.Ordinal)
                ? await answer.Content.ReadAsStringAsync()
            : "";
        return Of(office, outsider, (int)answer.StatusCode, text, headers.ToString());
    }

    /// <summary>The sorted rows of a workbook. Morning emails are written in parallel, so their order varies.</summary>
    private static async Task<string> SheetOf(HttpResponseMessage answer) =>
        string.Join(
            '\n',
            CellReference()
                .Replace(ExcelDateTime().Replace(await PartOf(answer, "xl/worksheets/sheet1.xml"), "{time}"), "")
                .Split("</row>")
                .Order(StringComparer.Ordinal)
        );

    /// <summary>What a workbook or a Word file says.</summary>
    private static async Task<string> PartOf(HttpResponseMessage answer, string part)
    {
        await using var zip = new ZipArchive(await answer.Content.ReadAsStreamAsync());
        using var reader = new StreamReader(await zip.GetEntry(part)!.OpenAsync());
        return await reader.ReadToEndAsync();
    }

    public static Answer Of(AnOffice office, Outsider outsider, int status, string text, string headers = "")
    {
        var normalised = $"{status}\n{headers}{WebUtility.HtmlDecode(text)}"
            .Replace(outsider.Scene.Case.ToString(), "{case}", StringComparison.Ordinal)
            .Replace(office.Past.Case.ToString(), "{past}", StringComparison.Ordinal);
        normalised = OpaqueToken().Replace(normalised, "{sealed}");
        normalised = OfferedSecret().Replace(normalised, "{secret}");
        normalised = GeneratedId().Replace(normalised, "{id}");
        normalised = IdSuffix().Replace(normalised, "$1-#");
        normalised = Time().Replace(normalised, "{time}");
        return new(status, text, NumericId().Replace(normalised, "$1#"));
    }

    /// <summary>Sorts the rows. Morning emails are written in parallel, so their order varies.</summary>
    public Answer InAnyOrder() =>
        this with
        {
            Normalised = string.Join(
                '\n',
                Row().Split(Normalised).SelectMany(row => row.Split('{', '}', '[', ']')).Order(StringComparer.Ordinal)
            ),
        };

    /// <summary>Reads all pages of a list, because rows with the same time may be on either page.</summary>
    public static async Task<Answer> AllPagesAsync(
        AnOffice office,
        Outsider outsider,
        RouteCall step,
        string address,
        string? body
    )
    {
        var page = await OfAsync(office, outsider, step, address, body);
        var whole = page;
        for (var pages = 1; pages < 50 && NextCursor().Match(page.Text) is { Success: true } next; pages++)
        {
            page = await OfAsync(
                office,
                outsider,
                step,
                $"{address}{(address.Contains('?', StringComparison.Ordinal) ? '&' : '?')}cursor={Uri.EscapeDataString(Uri.UnescapeDataString(next.Groups[1].Value))}",
                body
            );
            whole = whole with { Text = whole.Text + page.Text, Normalised = $"{whole.Normalised}\n{page.Normalised}" };
        }
        return whole;
    }

    [GeneratedRegex("""(?:"next":"|cursor=)([\w%=-]+)(?="[,}]|"\s+rel="next")""")]
    private static partial Regex NextCursor();

    [GeneratedRegex(@"\},\{|\}\],|</?tr[^>]*>")]
    private static partial Regex Row();

    /// <summary>Also the code of a paper: it holds the address of its case.</summary>
    [GeneratedRegex(
        """data:image/png;base64,[\w+/=]+|CfDJ8[\w-]+|eyJ[\w.-]+|nonce[-=]"?[\w+/=]+"?|"(?:traceId|challenge)":"[^"]*"|"next":"[^"]*"|cursor=[\w%=-]+"""
    )]
    private static partial Regex OpaqueToken();

    /// <summary>The user handle of a new passkey, and the key and the recovery codes of a new authenticator app.</summary>
    [GeneratedRegex(
        """
            "id":"[\w-]{43}"|secret=[A-Z2-7]{32}|(?:[A-Z2-7]{4} ){7}[A-Z2-7]{4}|<li><code>\w{4}(?:-\w{4}){3}<
            """
    )]
    private static partial Regex OfferedSecret();

    [GeneratedRegex(
        @"[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}|[0-9a-f]{32}|\b[0-9a-f]{16}\b|\b[0-9a-f]{8}(?: [0-9a-f]{8}){7}\b"
    )]
    private static partial Regex GeneratedId();

    [GeneratedRegex(@"(\{(?:case|past|id)\})[-.:][\d.]+")]
    private static partial Regex IdSuffix();

    [GeneratedRegex(
        """\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:\d\d)?|(?<="(?:at|\w+At|came)":)\d{13}|(?<="expiresIn":)\d+|\b\d\d:\d\d\b|\b\d+ giờ(?: \d\d)?(?= ngày \d)"""
    )]
    private static partial Regex Time();

    /// <summary>A day with its time, as Excel counts it.</summary>
    [GeneratedRegex(@"(?<=<v>)\d{5}\.\d+(?=</v>)")]
    private static partial Regex ExcelDateTime();

    [GeneratedRegex(@"\sr=""[A-Z]*\d+""")]
    private static partial Regex CellReference();

    [GeneratedRegex(
        """("(?:id|item|workItem|token|scope|deadline|parent|lastId|host|event)":\s?|(?:/|%2F)(?:extend|repair|repair-together|take-back|outbox)(?:/|%2F))\d+"""
    )]
    private static partial Regex NumericId();
}
