namespace Procedures.Api.Storage.Papers.Signing;

/// <summary>How far the approval of a paper has come. Only the first four are stored, with a submitted draft.</summary>
public enum ApprovalState
{
    Waiting,
    Approved,
    Returned,

    /// <summary>The draft is in the national system, and no file has come back.</summary>
    HandedOut,

    NotSubmitted,
    Changed,

    /// <summary>The paper is issued in the national system, and its draft can be handed out.</summary>
    National,

    /// <summary>The paper will probably be issued there, but its form is not complete.</summary>
    NationalLater,

    /// <summary>Its draft has been prepared for the national system.</summary>
    NationalOut,

    /// <summary>Its issuer uses the national system, but this paper stays here.</summary>
    NumberByHand,
}
