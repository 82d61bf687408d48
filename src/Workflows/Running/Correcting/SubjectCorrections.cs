using Procedures.Organisations;

namespace Procedures.Running;

/// <summary>Carries a corrected form into what the register and the case say about the person concerned.</summary>
public static class SubjectCorrections
{
    /// <summary>Returns the subject of a case as the effects of a correction leave it.</summary>
    public static Subject Apply(Subject subject, IEnumerable<RegisterEffect> effects) =>
        effects.Where(effect => effect.Of is null).Aggregate(subject, Apply);

    /// <summary>Returns the effect that puts a wrong effect right; null if they differ in something that decides.</summary>
    internal static MemberEffect? Replacing(MemberEffect wrong, MemberEffect right) =>
        (wrong, right) switch
        {
            _ when (wrong.Of ?? right.Of) is not null => null,
            (PersonBecameApplicant was, PersonBecameApplicant now) when was.Cell == now.Cell && was.From == now.From =>
                DetailsOf(now).Without(DetailsOf(was)),
            (MovedIn was, MovedIn now) when WithoutDetails(was) == WithoutDetails(now) => DetailsOf(now)
                .Without(DetailsOf(was)),
            // the wrong helper must not keep the first days
            (HelperAssigned was, HelperAssigned now) => now with { From = was.From < now.From ? was.From : now.From },
            (MemberRecordMade was, MemberRecordMade now) when was.From == now.From => now,
            _ => null,
        };

    private static Subject Apply(Subject subject, RegisterEffect effect)
    {
        if (effect is HelperAssigned assigned)
            return subject with { Facts = subject.Facts with { Helper = assigned.Helper } };
        if (effect is not DetailsCorrected details)
            return subject;
        var facts = details.BirthDate is { } born
            ? subject.Facts with
            {
                BirthDate = born,
                BirthKnown = KnownPart.Day,
            }
            : subject.Facts;
        return subject with { Name = details.Name ?? subject.Name, Facts = facts };
    }

    private static DetailsCorrected DetailsOf(PersonBecameApplicant entry) =>
        new(entry.From, entry.Name, entry.BirthDate, entry.Sex, entry.Ethnicity);

    private static DetailsCorrected DetailsOf(MovedIn entry) =>
        new(entry.From, entry.Name, entry.BirthDate, entry.Sex, entry.Ethnicity);

    private static MovedIn WithoutDetails(MovedIn entry) =>
        entry with
        {
            Name = null,
            BirthDate = null,
            Sex = null,
            Ethnicity = null,
        };
}
