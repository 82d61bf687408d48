using System.Text.Json;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;

namespace Procedures.Api.Tests.Imports;

/// <summary>Every sample file gives what expected.json says of it, person by person.</summary>
public sealed class SampleFileTests
{
    [Theory]
    [InlineData("members.xlsx")]
    [InlineData("members-merged-header.xlsx")]
    [InlineData("members-groups-subtotals.xlsx")]
    [InlineData("members-text-dates.xlsx")]
    [InlineData("members-changed-by-excel.xlsx")]
    [InlineData("members-capitals-decomposed.xlsx")]
    [InlineData("members-tcvn3.xlsx")]
    [InlineData("members-vni-semicolon.csv")]
    [InlineData("members-sheets-formulas-hidden.xlsx")]
    [InlineData("members-next-half-year.xlsx")]
    public void A_list_of_members_is_read_as_it_is_meant(string file)
    {
        var expected = Samples.Expected.GetProperty("files").GetProperty(file);
        var read = Samples.Open(
            file,
            context: Samples.Context(Get(expected, "today")?.GetString() is { } day ? DateOnly.Parse(day) : null)
        );
        read.Head.Refusal.ShouldBeNull();
        var lines = read.Members().ToList();

        lines.Count.ShouldBe(expected.GetProperty("rows").GetInt32());
        read.Head.Sheets.Where(s => s.HeaderRow is not null)
            .ToDictionary(s => s.Name, s => s.HeaderRow!.Value)
            .ShouldBe(
                expected.GetProperty("header").EnumerateObject().ToDictionary(h => h.Name, h => h.Value.GetInt32()),
                ignoreOrder: true
            );
        if (Get(expected, "unusedSheets") is { } unused)
            read.Head.Sheets.Where(s => s.HeaderRow is null).Select(s => s.Name).ShouldBe(Strings(unused));
        if (Get(expected, "skipped") is { } skipped)
            read.Head.Skipped.ShouldBe(skipped.GetInt32());
        if (Get(expected, "notes") is { } notes)
            read.Head.Notes.Select(n => n.Id).ShouldBe(Strings(notes), ignoreOrder: true);
        if (Get(expected, "asks") is { } asks)
            read.Head.Questions.Select(q => q.Id.Split('/')[0]).ShouldBe(Strings(asks), ignoreOrder: true);
        read.Head.Scope.ShouldBe(Get(expected, "scope") is { } scope ? Samples.Id(scope.GetString()!) : null);

        string[] mistakes = ["name", "birthDate", "joinDate", "cell"];
        lines
            .SelectMany(l => l.Faults.Where(f => mistakes.Contains(f.Field)).Take(1).Select(f => $"{l.At}: {f.Code}"))
            .ShouldBe(
                Get(expected, "errors") is { } errors
                    ? errors.EnumerateObject().Select(e => $"{e.Name}: {e.Value}")
                    : []
            );
        lines
            .Where(l => l.Skipped is not null)
            .Select(l => $"{l.At}: {l.Skipped}")
            .ShouldBe(
                Get(expected, "skippedRows") is { } rows
                    ? rows.EnumerateObject().Select(e => $"{e.Name}: {e.Value}")
                    : []
            );
        if (Get(expected, "persons")?.GetString()!.Split('-') is [var from, var to])
        {
            lines
                .Select(l => int.Parse(l.Name[^4..]))
                .ShouldBe(Enumerable.Range(int.Parse(from), int.Parse(to) - int.Parse(from) + 1));
            Told(lines).ShouldBe(Meant(lines, expected));
        }
    }

    private static readonly string[] Fields =
    [
        "name",
        "birthDate",
        "sex",
        "ethnicity",
        "cell",
        "personalId",
        "cardNumber",
        "memberNumber",
        "decisionDate",
        "joinDate",
        "officialDate",
        "state",
        "post",
    ];

    private static string? Value(MemberLine line, string field) =>
        field switch
        {
            "name" => line.Name,
            "birthDate" => Known(line.BirthDate),
            "sex" => line.Sex,
            "ethnicity" => line.Ethnicity,
            "cell" => line.Cells is [var cell] ? Samples.Directory.Get(cell).Code : null,
            "personalId" => line.PersonalId,
            "cardNumber" => line.CardNumber,
            "memberNumber" => line.MemberNumber,
            "decisionDate" => line.DecisionDate?.ToString("yyyy-MM-dd"),
            "joinDate" => Known(line.JoinDate),
            "officialDate" => Known(line.OfficialDate),
            "state" => line.State,
            _ => line.Post,
        };

    private static string? Known(KnownDay? day) =>
        day?.First.ToString(
            day.Value.Part switch
            {
                KnownPart.Day => "yyyy-MM-dd",
                KnownPart.Month => "yyyy-MM",
                KnownPart.Year => "yyyy",
            }
        );

    /// <summary>What a file says of anybody it must say rightly of everybody.</summary>
    private static IEnumerable<string> Said(List<MemberLine> lines) =>
        Fields.Where(field => lines.Any(l => Value(l, field) is not null));

    private static List<string> Told(List<MemberLine> lines) =>
        [.. lines.Select(line => string.Join(" | ", Said(lines).Select(field => $"{field} {Value(line, field)}")))];

    private static List<string> Meant(List<MemberLine> lines, JsonElement file) =>
        [
            .. lines.Select(line =>
            {
                var person = Samples
                    .Expected.GetProperty("people")
                    .EnumerateArray()
                    .Single(p =>
                        p.GetProperty("name").GetString()!.EndsWith(line.Name[^4..], StringComparison.Ordinal)
                    );
                var differs = Get(file, "differs") is { } all ? Get(all, person.GetProperty("no").ToString()) : null;
                return string.Join(
                    " | ",
                    Said(lines)
                        .Select(field =>
                            $"{field} {(differs is { } other && other.TryGetProperty(field, out var value) ? value : person.GetProperty(field)).GetString()}"
                        )
                );
            }),
        ];

    private static JsonElement? Get(JsonElement from, string name) =>
        from.TryGetProperty(name, out var value) ? value : null;

    private static IEnumerable<string> Strings(JsonElement array) => array.EnumerateArray().Select(s => s.GetString()!);
}
