using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Access.Secrecy;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Finds the names and dates of birth that a paper states, and that the register has corrected since. It searches only
/// the text that the reader gets, so it reveals nothing about anybody else. Where the paper states only a year of
/// birth, it reveals only a year.
/// </summary>
[Singleton]
public sealed class CorrectedPeople(
    ListedCases listedCases,
    PersonStore register,
    MemberStore members,
    Namesakes namesakes
)
{
    /// <summary>Returns what differs today, for the notice on a paper that gets no correction sheet.</summary>
    internal async Task<List<LaterCorrection>> FindOutdatedAsync(PaperInCase wanted, string html, ViewContext context)
    {
        var (paper, found, _) = wanted;
        var named = await FindNamedPeopleAsync(paper, found, context);
        var histories = await register.ChangedSinceAsync(named.Anybody, paper.MadeAt);
        var corrected = histories
            .Select(history => CorrectedDetails.Since([.. history], paper.MadeAt))
            .OfType<CorrectedDetails>()
            .ToArray();
        if (corrected.Length == 0)
            return [];

        var names = await NamesAsPrintedAsync(named, paper, found);
        var text = TextOf(html);
        // the minutes of a count are printed with the right names, and their notice says what an earlier print has
        if (ListMinutes.IsListMinutes(paper, found.Definition))
            foreach (var (was, renamed, _) in corrected.Where(details => named.Chosen.Contains(details.Was.Id)))
                if (HasWholeName(text, PersonNames.FixCapitalisation(renamed?.Record.Name ?? was.Name)))
                    text += $"\n{names.GetName(was.Id, PersonNames.FixCapitalisation(was.Name))}.";
        return [.. corrected.SelectMany(details => StatedIn(text, details, names, named.Subjects))];
    }

    /// <summary>
    /// Returns what each correction in the register has changed on a paper, oldest first. A later correction starts
    /// from the words of the earlier one, and does not alter it.
    /// </summary>
    internal async Task<List<(Instant At, FormChange Change)>> ListChangesAsync(
        PaperInCase wanted,
        string html,
        ViewContext context
    )
    {
        var (paper, found, _) = wanted;
        var named = await FindNamedPeopleAsync(paper, found, context);
        var histories = await register.ChangedSinceAsync(named.Anybody, paper.MadeAt);
        var corrected = histories.Where(history => WasCorrected(history, paper)).ToArray();
        if (corrected.Length == 0)
            return [];

        var names = await NamesAsPrintedAsync(named, paper, found);
        var text = TextOf(html);
        var changes = new List<(Instant At, FormChange Change)>();
        foreach (var history in corrected)
        {
            FormChange[] before = [];
            foreach (var (at, details) in CorrectedDetails.AfterEachChange(history, paper.MadeAt))
            {
                FormChange[] after = details is null
                    ? []
                    : [.. StatedIn(text, details, names, named.Subjects).Select(stated => stated.Change!)];
                changes.AddRange(ChangesBetween(before, after).Select(change => (at, change)));
                before = after;
            }
        }
        return [.. changes.OrderBy(change => change.At)];
    }

    /// <summary>Returns the papers that may name somebody who was corrected since. It prints none of them.</summary>
    internal async Task<CasePaper[]> MayBeAffectedAsync(CasePaper[] papers, FoundCase found, ViewContext context)
    {
        if (papers.Length == 0)
            return [];
        var people = new HashSet<PersonId>();
        foreach (var paper in papers)
            people.UnionWith((await FindNamedPeopleAsync(paper, found, context)).Anybody);
        var histories = await register.ChangedSinceAsync(people, papers.Min(paper => paper.MadeAt));
        return Array.FindAll(papers, paper => histories.Any(history => WasCorrected(history, paper)));
    }

    /// <param name="Chosen">the subjects, the signers and those whom a form names</param>
    /// <param name="Anybody">also those whom a typed text or an agenda may name</param>
    private sealed record Named(HashSet<PersonId> Subjects, PersonId[] Chosen, PersonId[] Anybody);

    private async Task<Named> FindNamedPeopleAsync(CasePaper paper, FoundCase found, ViewContext context)
    {
        var state = PaperPrinter.StateAfterEntry(found.Entries, paper.Entry);
        var rows = paper.Definition.List
            ? await listedCases.RowsOfAsync(paper, state, found.Definitions, context.Viewer, context)
            : [];
        var cases = rows.Select(row => (row.State, row.Definition)).Append((State: state, found.Definition)).ToArray();
        var subjects = cases.Select(@case => @case.State.Subject.Person).OfType<PersonId>().ToHashSet();
        var chosen = cases
            .SelectMany(@case =>
                MergeFieldBuilder.PeopleIn(paper, @case.State, @case.Definition, context.Organisations)
            )
            .Union(subjects)
            .ToArray();
        var ofCell = await register.ListedAsync(PaperPrinter.FirstCellOf(found), paper.MadeAt);
        var onAgenda = (found.State.Agenda ?? []).Select(item => item.Subject).OfType<PersonId>();
        return new(subjects, chosen, [.. chosen.Union(ofCell.Select(person => person.Id)).Union(onAgenda)]);
    }

    private async Task<DistinctNames> NamesAsPrintedAsync(Named named, CasePaper paper, FoundCase found)
    {
        var names = await members.NamesAsync(named.Chosen, paper.MadeAt);
        var cell = PaperPrinter.FirstCellOf(found);
        return await namesakes.OnPaperAsync(names.Select(name => (name.Key, name.Value)), cell, paper.MadeAt);
    }

    private static bool WasCorrected(IEnumerable<MemberRow> history, CasePaper paper) =>
        CorrectedDetails.AfterEachChange(history, paper.MadeAt).Any(change => change.Details is not null);

    /// <summary>
    /// Returns the changes from one list to the other. Both lists hold differences from the paper, so a value that a
    /// list lacks equals the value on the paper.
    /// </summary>
    private static IEnumerable<FormChange> ChangesBetween(FormChange[] before, FormChange[] after) =>
        from stated in after.UnionBy(before, change => change.Label)
        let was = Array.Find(before, change => change.Label == stated.Label)?.Now ?? stated.Was
        let now = Array.Find(after, change => change.Label == stated.Label)?.Now ?? stated.Was
        where was != now
        select new FormChange(stated.Label, was, now);

    /// <summary>Returns the words of a paper, with a line for each cell of a table.</summary>
    internal static string TextOf(string html) =>
        FreePassages.PlainText(html.Replace("</", "\n</", StringComparison.Ordinal));

    private static IEnumerable<LaterCorrection> StatedIn(
        string text,
        CorrectedDetails details,
        DistinctNames names,
        HashSet<PersonId> subjects
    )
    {
        var (was, renamed, redated) = details;
        var isSubject = subjects.Contains(was.Id);
        var name = PersonNames.FixCapitalisation(was.Name);
        var withNote = names.GetName(was.Id, name);
        var hasNote = withNote != name && CorrectedWords.ContainsWords(text, withNote);
        // a namesake has no note beside their date of birth
        if (!hasNote && !((withNote == name || isSubject) && HasWholeName(text, name)))
            yield break;
        if (
            renamed is not null
            && PersonNames.FixCapitalisation(renamed.Record.Name) is var rightName
            && rightName != name
        )
            yield return new(
                renamed.RecordedAt.Day,
                new(hasNote ? $"Họ và tên của {withNote}" : "Họ và tên", name, rightName)
            );
        if (was.Born is not { } wrong || redated?.Record.Born is not { } right)
            yield break;

        var note = hasNote ? withNote : "";
        var date = new FormChange($"Ngày sinh của {name}", $"{wrong}", $"{right}");
        var year = new FormChange($"Năm sinh của {name}", $"{wrong.First.Year}", $"{right.First.Year}");
        var hasDate = wrong.Part != KnownPart.Year && CorrectedWords.ContainsWords(isSubject ? text : note, date.Was);
        var hasYear =
            CorrectedWords.ContainsWords(note, year.Was)
            || (isSubject && wrong.Part == KnownPart.Year && CorrectedWords.ContainsWords(text, year.Was));
        if (hasDate || (hasYear && year.Was != year.Now))
            yield return new(redated.RecordedAt.Day, hasDate ? date : year);
    }

    /// <summary>"Lê Thị Lan" is not in "Lê Thị Lan Anh".</summary>
    private static bool HasWholeName(string text, string name) =>
        Regex.IsMatch(text, $@"(?<!\w)(?i:{Regex.Escape(name)})(?!\w| \p{{Lu}})", RegexOptions.CultureInvariant);
}
