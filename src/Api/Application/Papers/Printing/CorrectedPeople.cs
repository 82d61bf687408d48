using System.Text.RegularExpressions;
using Procedures.Api.Application.Cases.Forms;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Api.Storage.Register;
using Procedures.Organisations;

namespace Procedures.Api.Application.Papers.Printing;

/// <summary>
/// Finds the names and dates of birth that a paper states, and that the register has corrected since. It looks for them
/// in the text that the reader gets, so it tells nothing about anybody else, and only a year where the paper has a
/// year.
/// </summary>
public sealed class CorrectedPeople(ListedCases listed, PersonStore register, MemberStore members, Namesakes namesakes)
{
    internal async Task<List<LaterCorrection>> OnAsync(PaperInCase wanted, string html, ViewContext context)
    {
        var (paper, found, _) = wanted;
        var state = PaperPrinter.AsOf(found.Entries, paper.Entry);
        var rows = paper.Definition.List
            ? await listed.OnAsync(paper, state, found.Definitions, context.Viewer, context)
            : [];
        var cases = rows.Select(row => (row.State, row.Definition)).Append((State: state, found.Definition)).ToArray();
        var subjects = cases.Select(@case => @case.State.Subject.Person).OfType<PersonId>().ToHashSet();
        var people = cases
            .SelectMany(@case =>
                MergeFieldBuilder.PeopleIn(paper, @case.State, @case.Definition, context.Organisations)
            )
            .Union(subjects)
            .ToArray();

        // a typed text may name anybody of the cell
        var cell = PaperPrinter.FirstCellOf(found);
        var ofCell = (await register.ListedAsync(cell, paper.MadeAt)).Select(person => person.Id);
        var onAgenda = (found.State.Agenda ?? []).Select(item => item.Subject).OfType<PersonId>();
        var histories = await register.ChangedSinceAsync(people.Union(ofCell).Union(onAgenda), paper.MadeAt);
        var corrected = histories
            .Select(history => CorrectedDetails.Since([.. history], paper.MadeAt))
            .OfType<CorrectedDetails>()
            .ToArray();
        if (corrected.Length == 0)
            return [];

        var namesThen = await members.NamesAsync(people, paper.MadeAt);
        var names = await namesakes.OnPaperAsync(namesThen.Select(name => (name.Key, name.Value)), cell, paper.MadeAt);
        var text = TextOf(html);
        // the minutes of a count are printed with the right names, and their notice says what an earlier print has
        if (ListMinutes.IsListMinutes(paper, found.Definition))
            foreach (var (was, renamed, _) in corrected.Where(details => people.Contains(details.Was.Id)))
                if (HasWholeName(text, PersonNames.Written(renamed?.Record.Name ?? was.Name)))
                    text += $"\n{names.Of(was.Id, PersonNames.Written(was.Name))}.";
        return [.. corrected.SelectMany(details => StatedIn(text, details, names, subjects.Contains(details.Was.Id)))];
    }

    /// <summary>Returns the words of a paper, with a line for each cell of a table.</summary>
    internal static string TextOf(string html) =>
        FreePassages.PlainText(html.Replace("</", "\n</", StringComparison.Ordinal));

    private static IEnumerable<LaterCorrection> StatedIn(
        string text,
        CorrectedDetails details,
        DistinctNames names,
        bool isSubject
    )
    {
        var (was, renamed, redated) = details;
        var name = PersonNames.Written(was.Name);
        var withNote = names.Of(was.Id, name);
        var hasNote = withNote != name && CorrectedWords.ContainsWords(text, withNote);
        // a namesake has no note beside their date of birth
        if (!hasNote && !((withNote == name || isSubject) && HasWholeName(text, name)))
            yield break;
        if (renamed is not null && PersonNames.Written(renamed.Record.Name) is var rightName && rightName != name)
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
