using System.Collections.Immutable;
using System.Text.Json;
using Procedures.Api.OfficeFiles.Imports;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Tests;

namespace Procedures.Api.Tests.Register.Imports;

/// <summary>The files of tests/Samples and what must come out of them (expected.json).</summary>
internal static class Samples
{
    public static readonly JsonElement Expected = JsonElement.Parse(File.ReadAllText(PathOf("expected.json")));
    public static readonly DateOnly Today = DateOnly.Parse(Expected.GetProperty("today").GetString()!);

    /// <summary>The twelve organisations of organisations.xlsx as the register has them once they are in.</summary>
    public static readonly OrganisationDirectory Directory = Register();

    public static string PathOf(string file) => Path.Combine(Repository.Root, "tests", "Samples", file);

    public static ReadContext Context(
        DateOnly? today = null,
        string? scope = null,
        params (string Question, string Answer)[] answers
    ) =>
        new(
            Directory,
            today ?? Today,
            scope is null ? Directory.Root : Id(scope),
            answers.ToImmutableDictionary(answer => answer.Question, answer => answer.Answer)
        );

    public static IListFile Open(string file, ListKind kind = ListKind.Members, ReadContext? context = null) =>
        ListFiles.Open(PathOf(file), file, kind, WithEncoding(context ?? Context(), file));

    /// <summary>The encoding that a person chooses for a sample; null: none is asked for.</summary>
    public static string? EncodingOf(string file) => file == "members-vni-semicolon.csv" ? "vni" : null;

    private static ReadContext WithEncoding(ReadContext context, string file) =>
        EncodingOf(file) is { } encoding
            ? context with
            {
                Answers = context.Answers.Add("encoding", encoding),
            }
            : context;

    public static OrganisationId Id(string code) => Directory.All.Single(organisation => organisation.Code == code).Id;

    private static OrganisationDirectory Register()
    {
        var codes = Expected
            .GetProperty("organisations")
            .EnumerateArray()
            .Select(organisation => organisation.GetProperty("code").GetString())
            .ToList();
        return new OrganisationDirectory(
            1,
            Expected
                .GetProperty("organisations")
                .EnumerateArray()
                .Select(
                    (organisation, i) =>
                    {
                        var founded = DateOnly.Parse(organisation.GetProperty("founded").GetString()!);
                        OrganisationId? parent = organisation.GetProperty("parent").GetString() is { } code
                            ? new OrganisationId(codes.IndexOf(code) + 1)
                            : null;
                        return new Organisation(
                            new OrganisationId(i + 1),
                            codes[i]!,
                            organisation.GetProperty("name").GetString()!,
                            organisation.GetProperty("nameEn").GetString()!,
                            Dated.Since(parent, founded),
                            Dated.Since(organisation.GetProperty("type").GetString()!, founded),
                            [],
                            organisation.GetProperty("area").GetString(),
                            founded
                        );
                    }
                ),
            [],
            [],
            []
        );
    }
}
