using System.Globalization;
using System.Text;
using Procedures.Api.Storage.Database;
using Procedures.Organisations;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.History;

/// <summary>Keyed hashes that say whom a case is about, without naming anybody.</summary>
internal static class SubjectKeys
{
    /// <summary>For what a subject has a case once: itself, with the period and the values that its opening names.</summary>
    public static byte[] Of(Subject subject, Occasion? occasion, byte[] key) =>
        occasion is null ? Of(subject, key) : Hashes.Keyed(key, Of(subject, key), Encoding.UTF8.GetBytes(occasion.Key));

    /// <summary>Who may have one open case of a procedure: a member is his number, an applicant (whose number may be new) his name, with its marks, and date of birth.</summary>
    public static byte[] Of(Subject subject, byte[] key) =>
        Hashes.Keyed(
            key,
            Encoding.UTF8.GetBytes(
                subject switch
                {
                    { Kind: Subject.Applicant } => string.Create(
                        CultureInfo.InvariantCulture,
                        $"named|{SameWords.Of(subject.Name)}|{subject.Facts.BirthDate:yyyy-MM-dd}"
                    ),
                    { Person: { } person } => $"person|{person}",
                    _ => $"organisation|{subject.Organisation}",
                }
            )
        );
}
