using System.Text.Json.Serialization;
using Procedures.Api.Application.Shared.Viewing;
using Procedures.Running;
using Procedures.Steps;

namespace Procedures.Api.Application.Access;

/// <summary>
/// A change to a person's account, posts or absences. Each act checks whether it is allowed and writes an entry in the audit log.
/// </summary>
/// <remarks>The acts that can wait for a second person are stored under the names below.</remarks>
[JsonPolymorphic(TypeDiscriminatorPropertyName = "kind")]
[JsonDerivedType(typeof(CreateAccount), "create-account")]
[JsonDerivedType(typeof(DisableAccount), "disable-account")]
[JsonDerivedType(typeof(EnableAccount), "enable-account")]
[JsonDerivedType(typeof(GiveOneTimePassword), "give-one-time-password")]
[JsonDerivedType(typeof(LinkSubject), "link-subject")]
[JsonDerivedType(typeof(GivePost), "give-post")]
[JsonDerivedType(typeof(EndPost), "end-post")]
[JsonDerivedType(typeof(NoteAbsence), "note-absence")]
public abstract record UserAct(PersonId Person)
{
    private protected static readonly Refusal NoAccount = new(
        "no-account",
        "Đồng chí này chưa có tài khoản.",
        "This person has no account."
    );
    private protected static readonly Refusal LastAdministrator = new(
        "last-administrator",
        "Đây là người quản trị cuối cùng. Đề nghị giao chức danh quản trị cho người khác trước.",
        "This is the only administrator. Assign the post to someone else first."
    );

    /// <summary>The act's name in the audit log. It must never change.</summary>
    public abstract string Name { get; }

    /// <summary>
    /// Whether users may do this act for themselves. Do not rename this property: stored requests contain its name.
    /// </summary>
    public virtual bool IsOwn => false;

    internal virtual bool MayBeDoneBy(ActingUser by) => by.Administrator || IsOwn && by.Person == Person;

    /// <summary>Creates the password that the act sets. Hashing is slow, so this runs before the lock is taken.</summary>
    internal virtual NewPassword? MakePassword() => null;

    /// <summary>Returns why the act is not allowed. If it is allowed, adds the changes to the context and returns null.</summary>
    internal abstract ValueTask<Refusal?> DecideAsync(UserActContext context);

    internal static Refusal InvalidDate(string path) =>
        Refusal.Invalid(path, "Đề nghị nhập ngày, ví dụ 05/02/2026.", "Enter a date, such as 05/02/2026.");

    /// <summary>The API accepts the same years as the forms. A missing date is not valid.</summary>
    private protected static bool IsValidDate(DateOnly date) => TypedDay.Read(date.Print()) is not null;
}

/// <param name="PlainText">the password, to be shown once; null if the user chose it</param>
internal sealed record NewPassword(string Hash, string? PlainText)
{
    public static NewPassword OneTime()
    {
        var password = OneTimePasswords.New();
        return new(OneTimePasswords.Hash(password), password);
    }
}

/// <summary>The result of an act.</summary>
/// <param name="Warnings">what the user should know before confirming the act</param>
/// <param name="OneTimePassword">to be shown once; nobody can read it again</param>
/// <param name="Account">the account after the act</param>
/// <param name="Repeated">the same request was answered before; nothing was done again</param>
public sealed record UserActResult(
    Refusal? Refusal,
    IReadOnlyList<Text> Warnings,
    string? OneTimePassword = null,
    Procedures.Api.Storage.Access.Account? Account = null,
    bool Repeated = false
)
{
    public static UserActResult Refused(Refusal refusal) => new(refusal, []);
}
