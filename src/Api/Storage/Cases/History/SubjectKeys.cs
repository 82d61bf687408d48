using System.Text;
using Procedures.Api.Storage.Database.Cryptography;
using Procedures.Organisations.Matching;
using Procedures.Running;

namespace Procedures.Api.Storage.Cases.History;

/// <summary>Keyed hashes that say whom a case is about, without naming anybody.</summary>
internal static class SubjectKeys
{
    /// <summary>
    /// Returns the key for which only one case may exist: the subject, with the period and the values that its opening names.
    /// </summary>
    public static byte[] Create(Subject subject, Occasion? occasion, byte[] key) =>
        occasion is null
            ? Create(subject, key)
            : Hashes.Keyed(key, Create(subject, key), Encoding.UTF8.GetBytes(occasion.Key));

    /// <summary>
    /// Returns the key that may have one open case per procedure. For a member it is the person number. For an applicant, whose number may
    /// be new, it is the name (with diacritics) and the date of birth.
    /// </summary>
    public static byte[] Create(Subject subject, byte[] key) =>
        Hashes.Keyed(
            key,
            Encoding.UTF8.GetBytes(
                subject switch
                {
                    { Kind: Subject.Applicant } => string.Create(
                        CultureInfo.InvariantCulture,
                        $"named|{SameWords.Normalize(subject.Name)}|{subject.Facts.BirthDate:yyyy-MM-dd}"
                    ),
                    { Person: { } person } => $"person|{person}",
                    _ => $"organisation|{subject.Organisation}",
                }
            )
        );
}
