using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Procedures.Api.OfficeFiles.Signatures;
using Procedures.Api.Storage.Database;

namespace Procedures.Api.Application.Papers.Signing;

/// <summary>
/// The certificate authorities that the operator trusts (Signing:Roots), and their revocation lists (Signing:RevocationLists).
/// Each setting names a file or a folder of files, in PEM or DER.
/// </summary>
[Singleton]
public sealed class SigningRoots
{
    private readonly X509Certificate2Collection certificates = [];
    private readonly string? listsPath;
    private readonly ILogger<SigningRoots> log;
    private volatile Dictionary<FileVersion, IReadOnlyList<RevocationList>> parsedLists = [];

    /// <exception cref="ConfigurationFaultException">A setting names nothing, or a file of authorities holds no certificate.</exception>
    public SigningRoots(IConfiguration configuration, ILogger<SigningRoots> log)
    {
        this.log = log;
        if (configuration["Signing:Roots"] is { Length: > 0 } roots && ImportAuthorities(roots) is { } unreadable)
            throw new ConfigurationFaultException(
                $"Signing:Roots phải là tệp chứng thư (PEM hoặc DER), hay thư mục chỉ có các tệp ấy. Không đọc được: {unreadable}",
                "Signing:Roots must point to a certificate file (PEM or DER), or a folder of such files. "
                    + $"Could not read: {unreadable}"
            );
        listsPath = configuration["Signing:RevocationLists"] is { Length: > 0 } lists ? lists : null;
        if (listsPath is not null && !Path.Exists(listsPath))
            throw new ConfigurationFaultException(
                $"Signing:RevocationLists phải là tệp hoặc thư mục có thật: {listsPath}",
                $"Signing:RevocationLists must point to an existing file or folder: {listsPath}"
            );
    }

    public bool AreConfigured => certificates.Count > 0;

    public bool ChecksRevocation => listsPath is not null;

    /// <summary>
    /// Creates the job that checks a file against the authorities and their current revocation lists.
    /// </summary>
    public SignatureJob JobFor(byte[] file, DateTimeOffset now) =>
        new(
            file,
            [.. certificates.Select(certificate => certificate.RawData)],
            [.. CurrentLists().Select(found => found.List.Encoded)],
            now
        );

    /// <summary>
    /// The current revocation lists, each with its file. The operator replaces them while the host runs.
    /// </summary>
    public IEnumerable<(string File, RevocationList List)> CurrentLists()
    {
        var known = parsedLists;
        var versions = (listsPath is null ? [] : FilesAt(listsPath)).Select(FileVersion.Read).OfType<FileVersion>();
        var files = versions.ToDictionary(file => file, ListsIn);
        parsedLists = files;
        return files.SelectMany(file => file.Value.Select(list => (file.Key.Path, list)));

        // A file without lists is read again, because its permissions may have changed. It is reported only once.
        IReadOnlyList<RevocationList> ListsIn(FileVersion file) =>
            known.GetValueOrDefault(file) is { Count: > 0 } lists
                ? lists
                : ReadLists(file.Path, known.ContainsKey(file) ? LogLevel.Debug : LogLevel.Warning);
    }

    /// <summary>Imports the authorities. Returns the first path that gives no certificate, or null.</summary>
    private string? ImportAuthorities(string path)
    {
        var files = FilesAt(path);
        return files.Length == 0 ? path : files.FirstOrDefault(file => !TryImport(file));
    }

    private bool TryImport(string file)
    {
        try
        {
            var countBefore = certificates.Count;
            certificates.ImportFromPemFile(file);
            if (certificates.Count == countBefore)
                certificates.Add(X509CertificateLoader.LoadCertificateFromFile(file));
            return true;
        }
        catch (Exception unreadable) when (unreadable is CryptographicException || IsFileError(unreadable))
        {
            return false;
        }
    }

    private IReadOnlyList<RevocationList> ReadLists(string file, LogLevel levelOfFault)
    {
        try
        {
            if (RevocationList.Read(File.ReadAllBytes(file)) is { Count: > 0 } lists)
                return lists;
            log.Log(levelOfFault, "Skipped {File}: it does not contain a revocation list.", file);
        }
        catch (Exception unreadable) when (IsFileError(unreadable))
        {
            log.Log(levelOfFault, unreadable, "Skipped the revocation list {File}: it cannot be read.", file);
        }
        return [];
    }

    private static string[] FilesAt(string path) =>
        Directory.Exists(path) ? Directory.GetFiles(path, "*", new EnumerationOptions()) : [path];

    private static bool IsFileError(Exception fault) => fault is IOException or UnauthorizedAccessException;

    private sealed record FileVersion(string Path, long Length, DateTime WrittenAt)
    {
        /// <summary>Null: the file is gone.</summary>
        public static FileVersion? Read(string path)
        {
            var link = new FileInfo(path);
            var file = link.LinkTarget is null
                ? link
                : new FileInfo(link.ResolveLinkTarget(returnFinalTarget: true)!.FullName);
            return file.Exists ? new(path, file.Length, file.LastWriteTimeUtc) : null;
        }
    }
}
