using System.Text.RegularExpressions;
using Procedures.Organisations;
using Procedures.Organisations.Matching;

namespace Procedures.Api.OfficeFiles.Imports;

/// <summary>The cells that a list of members names and the register lacks. The import offers to create them.</summary>
public sealed partial class MissingCells
{
    public const string QuestionId = "new-cells",
        CreateAnswer = "create";
    private const string DoNotCreateAnswer = "no";
    private const int MaxNamed = 30,
        MaxNameLength = 200;

    private readonly OrderedDictionary<(OrganisationId Committee, string Key), MissingCell> cells = [];

    /// <param name="committee">the organisation that the title or a heading names, or else the importer's own</param>
    internal void Add(OrganisationId committee, string words, string? code)
    {
        var name = NameOf(words);
        var key = (committee, OrganisationNames.Key(name));
        if (name.Length <= MaxNameLength && key.Item2.StartsWith("chi bo ", StringComparison.Ordinal))
            cells[key] = cells.TryGetValue(key, out var known)
                ? known with
                {
                    People = known.People + 1,
                }
                : new(committee, name, code, People: 1);
    }

    /// <summary>
    /// Builds the question whether to create the cells. Null if no cell is missing. If the list names no committee, the
    /// user chooses one.
    /// </summary>
    internal ReadQuestion? BuildQuestion(ReadContext context, OrganisationNames names)
    {
        if (cells.Count == 0)
            return null;
        var directory = context.Directory;
        var named = cells.Values.Take(MaxNamed).Select(cell => $"{cell.Name} ({cell.People})");
        var list = string.Join(", ", cells.Count > MaxNamed ? named.Append("…") : named);
        ReadChoice[] createChoices = cells.Values.DistinctBy(cell => cell.Committee).ToArray() switch
        {
            var all when all.Any(cell => cell.Committee == directory.Root) =>
            [
                .. Committees(context, names).Select(committee => Under($"{committee}", names.Describe(committee))),
            ],
            [var only] => [Under(CreateAnswer, directory.LabelOf(only.Committee))],
            _ => [new(CreateAnswer, new("Lập các chi bộ này", "Create these cells"))],
        };
        return new(
            QuestionId,
            new(
                $"Sổ chưa có {cells.Count} chi bộ mà tệp ghi (số người): {list}. Lập luôn khi ghi?",
                $"The register lacks {Plural.Format(cells.Count, "cell")} that the file names (with the number of people): {list}. Create them with the import?"
            ),
            [new(DoNotCreateAnswer, new("Không lập", "No")), .. createChoices]
        );

        static ReadChoice Under(string id, Text committee) =>
            new(id, new($"Lập, thuộc {committee.Vi}", $"Create under {committee.En}"));
    }

    internal static bool MayBeWanted(ReadContext context) =>
        context.Answers.GetValueOrDefault(QuestionId, DoNotCreateAnswer) != DoNotCreateAnswer;

    /// <summary>
    /// Returns the cells that the import will create, with the next free ids. Empty unless the user has chosen to
    /// create them.
    /// </summary>
    internal ImmutableArray<Organisation> CellsToCreate(ReadContext context, OrganisationNames names)
    {
        var answer = context.Answers.GetValueOrDefault(QuestionId);
        if (BuildQuestion(context, names)?.Choices.Skip(1).Any(choice => choice.Id == answer) != true)
            return [];
        var directory = context.Directory;
        var codes = directory.All.Select(organisation => organisation.Code).ToHashSet();
        var lastId = directory.All.Max(organisation => organisation.Id.Value);
        var lastProvisional = OrganisationReader.LastProvisionalNumber(directory);
        return [.. cells.Values.Select(CreateCell)];

        Organisation CreateCell(MissingCell cell)
        {
            var parent = directory.Get(
                cell.Committee == directory.Root
                    ? new(int.Parse(answer!, CultureInfo.InvariantCulture))
                    : cell.Committee
            );
            var typedCode =
                cell.Code is { } typed
                && (OrganisationNames.NormaliseCode(typed) ?? typed) is var code
                && codes.Add(code)
                    ? code
                    : null;
            var listed = new ListedOrganisation(
                typedCode ?? OrganisationReader.ProvisionalCode(++lastProvisional),
                Provisional: typedCode is null,
                cell.Name,
                parent.Code,
                Type: OrganisationWords.TypeByName(cell.Name, directory.TypeAt(parent.Id, context.Today), context.Today)
            );
            return listed.CreateOrganisation(new(++lastId), parent.Id, parent.Founded);
        }
    }

    private static IEnumerable<OrganisationId> Committees(ReadContext context, OrganisationNames names) =>
        context
            .Directory.All.Where(organisation => organisation.Exists(context.Today) && !names.IsCell(organisation.Id))
            .OrderBy(organisation => organisation.Id == context.Directory.Root)
            .ThenBy(organisation => organisation.Code, StringComparer.Ordinal)
            .Select(organisation => organisation.Id);

    /// <summary>"THÔN 3" and "CB thôn 3" become "Chi bộ thôn 3".</summary>
    private static string NameOf(string words)
    {
        var name = OrganisationWords.FromCapitals(words);
        if (OrganisationNames.Key(name).StartsWith("dang bo", StringComparison.Ordinal))
            return name;
        var rest = CellPrefix().Replace(name, "");
        return $"Chi bộ {(KindOfPlace().IsMatch(rest) ? rest.LowerFirst() : rest)}".TrimEnd();
    }

    [GeneratedRegex(@"^(?:chi b[ộo]|cb)\b[ .:]*", RegexOptions.IgnoreCase)]
    private static partial Regex CellPrefix();

    [GeneratedRegex(@"^(?:thôn|tổ|khu|bản|ấp|xóm|làng|buôn|khóm)\b", RegexOptions.IgnoreCase)]
    private static partial Regex KindOfPlace();

    private sealed record MissingCell(OrganisationId Committee, string Name, string? Code, int People);
}
