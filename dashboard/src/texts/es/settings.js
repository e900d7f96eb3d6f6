// The Spanish texts of the two-factor setup, which a server can require during sign-in.

/** @type {Translation} */
export const settings = {
  settings: {
    createdApiKey: { done: 'Listo' },
    twoFactor: {
      setUpTitle: 'Configurar la autenticación en dos pasos',
      required: 'Este servidor requiere la autenticación en dos pasos.',
      scan: 'Escanea este código QR con una aplicación de autenticación o un gestor de contraseñas.',
      qrCode: 'Código QR para tu aplicación de autenticación',
      typeKey: 'Si no puedes escanearlo, introduce esta clave de configuración:',
      recoveryCodes: 'Códigos de recuperación',
      saveCodes: 'Guarda tus códigos de recuperación',
      saveCodesText:
        'Estos códigos solo se muestran una vez. Guárdalos en un lugar seguro. Si pierdes tu aplicación, cada código te permite iniciar sesión una vez.',
      download: 'Descargar',
    },
  },
};
