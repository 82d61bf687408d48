using Procedures.Api.Storage.Cases.History;
using Procedures.Api.Storage.Rules;
using Procedures.Definitions;
using Procedures.Organisations;
using Procedures.Running;

namespace Procedures.Api.Application.Shared.Viewing;

/// <summary>
/// A case's name is stored in Vietnamese: "Chi bộ thôn 1, tháng 1/2026". This puts its organisation and its period into English.
/// A namesake gets the note of <see cref="DistinctNames"/>. A title that somebody typed stays as it is.
/// </summary>
internal static class CaseNameTranslation
{
    private const string Separator = ", ";

    /// <summary>A sitting is named after its body and its day.</summary>
    private const string MeetingDaySeparator = " họp ngày ";

    public static string CaseName(
        this ViewContext context,
        string stored,
        OrganisationId organisation,
        PersonId? subject
    ) =>
        context
            .Names()
            .InCaseName(subject, FromStoredName(context.Language, stored, organisation, context.Organisations));

    public static string CaseName(this ViewContext context, CaseSummary @case) =>
        context.CaseName(@case.SubjectName, @case.Organisation, @case.Subject);

    public static string CaseName(this ViewContext context, CaseState @case)
    {
        var organisation = @case.Subject.Organisation ?? @case.Organisation;
        var name = Translate(context.Language, @case, organisation, context.Organisations);
        return context.Names().InCaseName(@case.Subject.Person, name);
    }

    public static string TranslateForEmail(Language language, CaseState @case, ReferenceData data) =>
        new DistinctNames(data.Namesakes, language).InCaseName(
            @case.Subject.Person,
            Translate(language, @case, @case.Organisation, data.Directory)
        );

    public static string TranslateForEmail(Language language, CaseSummary @case, ReferenceData data) =>
        new DistinctNames(data.Namesakes, language).InCaseName(
            @case.Subject,
            FromStoredName(language, @case.SubjectName, @case.Organisation, data.Directory)
        );

    private static string Translate(
        Language language,
        CaseState @case,
        OrganisationId organisation,
        OrganisationDirectory directory
    )
    {
        if (@case.Title is { } title)
            return FromStoredName(language, title, organisation, directory);
        return language == Language.English
            ? ToEnglish(@case.Subject.Name, @case.Occasion?.Period, directory.LabelOf(organisation))
            : @case.Name;
    }

    /// <summary>The fallback for titles and the rows of lists, which hold the name without the id of its period or body.</summary>
    internal static string FromStoredName(
        Language language,
        string stored,
        OrganisationId organisation,
        OrganisationDirectory directory
    )
    {
        if (language != Language.English)
            return stored;
        if (stored.Split(MeetingDaySeparator) is [var body, var day] && EnglishBody(body, directory) is { } bodyName)
            return $"{bodyName} meeting on {day}";
        var period = CandidatePeriods(stored).FirstOrDefault(candidate => EndsWith(stored, candidate));
        var subject = period is null ? stored : stored[..^(Separator + period.Name.Vi).Length];
        return ToEnglish(subject, period, directory.LabelOf(organisation));
    }

    /// <summary>If the organisation has been renamed, the case keeps the name that it was opened with.</summary>
    private static string ToEnglish(string subject, Period? period, Text organisation)
    {
        var name = subject == organisation.Vi ? organisation.En : subject;
        return period is null ? name : name + Separator + period.Name.En;
    }

    private static string? EnglishBody(string name, OrganisationDirectory directory) =>
        directory.Bodies.All.FirstOrDefault(body => directory.Bodies.NameOf(body) == name) is { } found
            ? directory.Bodies.LabelOf(found).En
            : null;

    private static bool EndsWith(string name, Period period) =>
        name.EndsWith(Separator + period.Name.Vi, StringComparison.Ordinal);

    /// <summary>The name of every period ends with its year, and that of a round with its last day.</summary>
    private static IEnumerable<Period> CandidatePeriods(string name)
    {
        var lastWord = name[(name.LastIndexOf(' ') + 1)..];
        if (
            DateOnly.TryParseExact(
                lastWord,
                Dates.Pattern,
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var day
            )
        )
            yield return new($"{day:yyyy-MM-dd}", day, day);
        var lastNumber = lastWord[(lastWord.LastIndexOf('/') + 1)..];
        if (
            !DateOnly.TryParseExact(
                lastNumber,
                "yyyy",
                CultureInfo.InvariantCulture,
                DateTimeStyles.None,
                out var first
            )
        )
            yield break;
        yield return new(lastNumber, first, first);
        for (var month = 1; month <= 12; month++)
        {
            var end = first.AddMonths(month - 1);
            yield return new($"{end:yyyy-MM}", first, end);
            yield return new($"{lastNumber}-Q{(month + 2) / 3}", first, end);
            yield return new($"{lastNumber}-H{(month + 5) / 6}", first, end);
        }
    }
}
