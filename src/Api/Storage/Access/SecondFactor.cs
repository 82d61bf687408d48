namespace Procedures.Api.Storage.Access;

/// <summary>What an account needs beside its password: a code of an authenticator app, or a recovery code.</summary>
/// <param name="Secret">the key that is shared with the app, encrypted with the database's cipher</param>
/// <param name="LastStep">the 30-second time step of the last used code; only codes of later steps are accepted</param>
/// <param name="RecoveryHashes">the hashes of the recovery codes that are still unused</param>
public sealed record SecondFactor(string Secret, long LastStep, ImmutableArray<string> RecoveryHashes);
