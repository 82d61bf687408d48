namespace Procedures.Api.Storage.Access;

/// <summary>What an account needs beside its password: a code of an authenticator app, or a recovery code.</summary>
/// <param name="Secret">the key that the app has too, as the database's cipher encrypted it</param>
/// <param name="LastStep">the half minute of the code that was used last; only codes of later ones are accepted</param>
/// <param name="RecoveryHashes">the hashes of the recovery codes that are still unused</param>
public sealed record SecondFactor(string Secret, long LastStep, ImmutableArray<string> RecoveryHashes);
